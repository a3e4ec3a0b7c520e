#variable_conflict use_variable
DECLARE
  first boolean;
BEGIN
  IF question IS NULL THEN
    RAISE null_value_not_allowed USING MESSAGE = 'the question of reinforce_answer must not be NULL';
  ELSIF embedding IS NOT NULL AND NOT {has_vectors} THEN
    RAISE invalid_parameter_value
      USING MESSAGE = 'the feedback on table ' || table_name || ' has no column for vectors';
  END IF;
  first := NOT EXISTS (SELECT 1 FROM {subject} AS s JOIN {feedback} AS f ON {is_about}
    WHERE {is_given} AND {same_tenant} AND f.question = question AND f.words IS NOT NULL
      AND (embedding IS NULL OR {vector_known}));
  INSERT INTO {feedback} ({keys}{tenant_column}, amount, given_at, question, words{vector_column})
    SELECT {copied_keys}{tenant_value}, amount, given_at, question,
      CASE WHEN first THEN strip(to_tsvector('english', question)) END{vector_value}
    FROM {subject} AS s WHERE {is_given};
  IF NOT FOUND THEN
    RAISE foreign_key_violation USING MESSAGE = 'table ' || table_name || ' has no row with this key';
  END IF;
END
