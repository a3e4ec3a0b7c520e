<#-- Vectors: types, literals, distance operators, casts, FETCH with an accuracy. -->

/** VECTOR(n [, element]), VECTOR without a dimension, HALFVEC[(n)], BIT(n), BIT VARYING, FLOAT[n]; FLOAT[] is an array, FLOAT(n) a number, BIT a BOOLEAN. */
SqlTypeNameSpec VectorTypeName() :
{
    final Span s;
    int dimension = VectorTypeNameSpec.UNSPECIFIED_DIMENSION;
    VectorElement element = VectorElement.FLOAT32;
}
{
    (
        <VECTOR> { s = span(); }
        [
            LOOKAHEAD(2)
            <LPAREN> dimension = VectorDimension()
            [ <COMMA> element = VectorElementKind() ]
            <RPAREN>
        ]
    |
        <HALFVEC> { s = span(); element = VectorElement.FLOAT16; }
        [ LOOKAHEAD(2) <LPAREN> dimension = VectorDimension() <RPAREN> ]
    |
        LOOKAHEAD(2)
        <BIT> { s = span(); } <VARYING>
        [ LOOKAHEAD(2) <LPAREN> dimension = UnsignedIntLiteral() <RPAREN> ]
        { return new ExtendedTypeNameSpec("varbit", dimension, s.end(this)); }
    |
        <BIT> { s = span(); element = VectorElement.BINARY; dimension = 1; }
        [ LOOKAHEAD(2) <LPAREN> dimension = VectorDimension() <RPAREN> ]
        {
            if (dimension == 1) {
                return new SqlBasicTypeNameSpec(SqlTypeName.BOOLEAN, s.end(this));
            }
        }
    |
        <FLOAT> { s = span(); }
        (
            <LPAREN> dimension = UnsignedIntLiteral() <RPAREN>
            { return TypeNames.floating(dimension, s.end(this)); }
        |
            LOOKAHEAD(2)
            <LBRACKET> dimension = VectorDimension() <RBRACKET>
        |
            <LBRACKET> <RBRACKET> {
                return new SqlCollectionTypeNameSpec(new SqlBasicTypeNameSpec(SqlTypeName.DOUBLE, s.end(this)),
                    SqlTypeName.ARRAY, s.end(this));
            }
        )
    )
    { return new VectorTypeNameSpec(dimension, element, s.end(this)); }
}

int VectorDimension() :
{
    final int dimension;
}
{
    dimension = UnsignedIntLiteral()
    {
        if (dimension < 1 || dimension > VectorTypeNameSpec.MAX_DIMENSION) {
            throw ParseError.syntax(getPos(), "a vector cannot have " + dimension + " components",
                "a vector has 1 to " + VectorTypeNameSpec.MAX_DIMENSION + " components");
        }
        return dimension;
    }
}

VectorElement VectorElementKind() :
{
    final SqlIdentifier name;
}
{
    (
        name = SimpleIdentifier()
    |
        <BINARY> { name = new SqlIdentifier("binary", getPos()); }
    )
    {
        for (VectorElement element : VectorElement.values()) {
            if (element.name().equalsIgnoreCase(name.getSimple())) {
                return element;
            }
        }
        throw ParseError.syntax(name.getParserPosition(), "unknown kind of vector component: " + name.getSimple(),
            "use FLOAT32, FLOAT16, INT8 or BINARY");
    }
}

/** VECTOR '[1,2,3]' and B'101'. */
SqlNode VectorLiteral() :
{
    final Span s;
    final SqlNode text;
}
{
    <VECTOR> { s = span(); }
    text = StringLiteral()
    { return VectorLiterals.literal(s.end(this), text); }
|
    <BIT_STRING_LITERAL> { return VectorLiterals.bits(getPos(), token.image); }
}

SqlOperator DistanceOperatorSymbol() :
{
}
{
    <EUCLIDEAN_OPERATOR> { return VectorOperators.EUCLIDEAN; }
|   <COSINE_OPERATOR> { return VectorOperators.COSINE; }
|   <INNER_PRODUCT_OPERATOR> { return VectorOperators.NEGATIVE_INNER_PRODUCT; }
|   <MANHATTAN_OPERATOR> { return VectorOperators.MANHATTAN; }
|   <HAMMING_OPERATOR> { return VectorOperators.HAMMING; }
|   <JACCARD_OPERATOR> { return VectorOperators.JACCARD; }
}

void DistanceOperation(List<Object> list, ExprContext exprContext, Span s) :
{
    final SqlOperator op;
}
{
    op = DistanceOperatorSymbol() {
        checkNonQueryExpression(exprContext);
        list.add(new SqlParserUtil.ToTreeListItem(op, getPos()));
    }
    AddExpression2b(list, ExprContext.ACCEPT_SUB_QUERY)
}

/** x::type. */
void ColonCast(List<Object> list, ExprContext exprContext, Span s) :
{
    final SqlDataTypeSpec type;
}
{
    <DOUBLE_COLON> {
        checkNonQueryExpression(exprContext);
        list.add(new SqlParserUtil.ToTreeListItem(ColonCastOperator.INSTANCE, getPos()));
    }
    type = DataType() { list.add(type); }
}

DistanceMetric Metric() :
{
    final SqlIdentifier name;
}
{
    name = SimpleIdentifier()
    { return DistanceMetric.parse(name); }
}

/** VECTOR_DISTANCE(a, b, metric); the metric is Euclidean where it is left out. */
SqlNode VectorDistanceCall() :
{
    final Span s;
    final SqlNode left;
    final SqlNode right;
    DistanceMetric metric = DistanceMetric.EUCLIDEAN;
}
{
    <VECTOR_DISTANCE> { s = span(); }
    <LPAREN> left = Expression(ExprContext.ACCEPT_SUB_QUERY)
    <COMMA> right = Expression(ExprContext.ACCEPT_SUB_QUERY)
    [ <COMMA> metric = Metric() ]
    <RPAREN>
    { return VectorOperators.distance(metric).createCall(s.end(this), left, right); }
}

/** FETCH [APPROX | EXACT] {FIRST | NEXT} [n] {ROW | ROWS} ONLY [WITH TARGET ACCURACY percent]. */
void FetchClause(SqlNode[] offsetFetch) :
{
    final Span s;
    SqlNode count = SqlLiteral.createExactNumeric("1", SqlParserPos.ZERO);
    AccurateFetch.Accuracy accuracy = AccurateFetch.Accuracy.UNSPECIFIED;
    SqlNode target = null;
    boolean ties = false;
}
{
    <FETCH> { s = span(); }
    [
        LOOKAHEAD(1) <APPROX> { accuracy = AccurateFetch.Accuracy.APPROX; }
    |
        LOOKAHEAD(1) <EXACT> { accuracy = AccurateFetch.Accuracy.EXACT; }
    ]
    ( <FIRST> | <NEXT> )
    [ LOOKAHEAD({ getToken(1).kind != ROW && getToken(1).kind != ROWS }) count = RowCount() ]
    ( <ROW> | <ROWS> )
    (
        <ONLY>
    |
        LOOKAHEAD(2)
        <WITH> <TIES> { ties = true; }
    )
    [
        LOOKAHEAD(2)
        <WITH> <TARGET> <ACCURACY> target = UnsignedNumericLiteralOrParam()
    ]
    {
        if (ties && (accuracy != AccurateFetch.Accuracy.UNSPECIFIED || target != null)) {
            throw ParseError.unsupported(s.end(this), "WITH TIES with an accuracy is not supported",
                "ties are exact: leave the accuracy out");
        }
        offsetFetch[1] = ties ? new TiedFetch(s.end(this), count)
            : accuracy == AccurateFetch.Accuracy.UNSPECIFIED && target == null
            ? count
            : new AccurateFetch(s.end(this), count, accuracy, target);
    }
}
