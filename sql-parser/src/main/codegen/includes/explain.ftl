<#-- EXPLAIN in PostgreSQL's and Calcite's spellings, EXPLAIN TIER POLICY. -->

SqlNode ExplainAnyStatement() :
{
    final Span s;
    ExplainOptions options = ExplainOptions.DEFAULT;
    SqlIdentifier policy = null;
    final SqlNode statement;
}
{
    <EXPLAIN> { s = span(); }
    (
        LOOKAHEAD(2)
        <TIER> <POLICY> [ policy = SimpleIdentifier() ]
        { return new ExplainTierPolicy(s.end(this), policy); }
    |
        (
            <PLAN> options = ExplainPlanOptions()
        |
            [ <ANALYZE> { options = options.withAnalyze(true); } ]
            [ <VERBOSE> { options = options.withVerbose(true); } ]
            [ LOOKAHEAD({ explainOptionsAhead() }) options = ExplainOptionList(options) ]
        )
        statement = ExplainableStatement()
        { return new ExplainStatement(s.end(this), statement, options); }
    )
}

/** [WITH TYPE | WITHOUT IMPLEMENTATION | WITH IMPLEMENTATION] [AS JSON | AS TEXT] FOR. */
ExplainOptions ExplainPlanOptions() :
{
    ExplainOptions options = ExplainOptions.DEFAULT;
}
{
    [
        LOOKAHEAD(2)
        <WITH> <TYPE> { options = options.withStage(ExplainOptions.Stage.TYPE); }
    |
        LOOKAHEAD(2)
        <WITH> <IMPLEMENTATION>
    |
        <WITHOUT> <IMPLEMENTATION> { options = options.withStage(ExplainOptions.Stage.LOGICAL); }
    ]
    [
        <AS>
        (
            <JSON> { options = options.withFormat(ExplainOptions.Format.JSON); }
        |
            <XML> { options = options.withFormat(ExplainOptions.Format.XML); }
        |
            <DOT_FORMAT> { throw ParseError.unsupported(getPos(), "plans are not written as DOT", "use AS JSON"); }
        |
            LOOKAHEAD({ wordAhead("TEXT") }) SimpleIdentifier()
        )
    ]
    <FOR>
    { return options; }
}

ExplainOptions ExplainOptionList(ExplainOptions options) :
{
}
{
    <LPAREN>
    options = ExplainOption(options)
    ( <COMMA> options = ExplainOption(options) )*
    <RPAREN>
    { return options; }
}

ExplainOptions ExplainOption(ExplainOptions options) :
{
    boolean on;
}
{
    <ANALYZE> on = OnOff() { return options.withAnalyze(on); }
|
    LOOKAHEAD({ wordAhead("ANALYSE") }) SimpleIdentifier() on = OnOff()
    { return options.withAnalyze(on); }
|
    <VERBOSE> on = OnOff() { return options.withVerbose(on); }
|
    LOOKAHEAD({ isExplainDetail(1) }) SimpleIdentifier() on = OnOff() { return options; }
|
    <FORMAT>
    (
        <JSON> { return options.withFormat(ExplainOptions.Format.JSON); }
    |
        <XML> { return options.withFormat(ExplainOptions.Format.XML); }
    |
        LOOKAHEAD({ wordAhead("YAML") }) SimpleIdentifier()
        { return options.withFormat(ExplainOptions.Format.YAML); }
    |
        LOOKAHEAD({ wordAhead("NATIVE") }) SimpleIdentifier()
        { return options.withFormat(ExplainOptions.Format.NATIVE); }
    |
        LOOKAHEAD({ wordAhead("TEXT") })
        SimpleIdentifier() { return options.withFormat(ExplainOptions.Format.TEXT); }
    |
        SimpleIdentifier()
        { throw ParseError.unsupported(getPos(), "plans are not written as " + getToken(0).image,
            "use FORMAT TEXT, JSON, XML, YAML or NATIVE"); }
    )
}

boolean OnOff() :
{
}
{
    [
        <TRUE> | <ON>
    |
        <FALSE> { return false; }
    |
        LOOKAHEAD({ wordAhead("OFF") }) SimpleIdentifier() { return false; }
    ]
    { return true; }
}

SqlNode ExplainableStatement() :
{
    SqlNode statement;
}
{
    (
        LOOKAHEAD({ getToken(1).kind == WITH })
        statement = WithStatement()
        statement = LockingClauses(statement)
    |
        LOOKAHEAD({ queryAhead() })
        statement = QueryOnly()
    |
        LOOKAHEAD(1)
        statement = ExecuteStatement()
    |
        statement = ModificationStatement()
    )
    { return statement; }
}
