<#-- SET, RESET, ALTER SYSTEM, USE. -->

Statement SetStatement() :
{
    final Span s;
    final Statement statement;
}
{
    <SET> { s = span(); }
    (
        LOOKAHEAD({ getToken(1).image.equalsIgnoreCase("CONSTRAINTS") })
        statement = SetConstraintsTail(s)
    |
        LOOKAHEAD(2)
        statement = SetSchemaTail(s)
    |
        LOOKAHEAD({ getToken(1).kind == TRANSACTION && getToken(2).kind != EQ && getToken(2).kind != TO })
        statement = SetTransactionTail(s)
    |
        LOOKAHEAD({ getToken(1).kind == ROLE && getToken(2).kind != EQ && getToken(2).kind != TO })
        statement = SetRoleTail(s, false)
    |
        statement = SetParameterTail(s)
    )
    { return statement; }
}

Statement SetRoleTail(Span s, boolean local) :
{
    final SqlIdentifier parameter;
    SqlNode name;
    final String text;
}
{
    <ROLE> { parameter = new SqlIdentifier("role", getPos()); }
    (
        name = SimpleIdentifier()
    |
        text = SimpleStringLiteral() { name = new SqlIdentifier(text, getPos().withQuoting(true)); }
    )
    { return new SetParameter(s.end(this), parameter, name, local); }
}

Statement SetSchemaTail(Span s) :
{
    final SqlIdentifier name;
    final String text;
}
{
    LOOKAHEAD({ getToken(1).kind == SCHEMA && getToken(2).kind != EQ && getToken(2).kind != TO })
    <SCHEMA>
    (
        name = SimpleIdentifier()
    |
        text = SimpleStringLiteral() { name = new SqlIdentifier(text, getPos().withQuoting(true)); }
    )
    { return new UseSchema(s.end(this), name); }
|
    UnusedExtension() { return null; }
}

Statement SetTransactionTail(Span s) :
{
    final TransactionMode mode;
    final SqlNode id;
}
{
    <TRANSACTION>
    (
        LOOKAHEAD({ wordAhead("SNAPSHOT") })
        SimpleIdentifier() id = StringLiteral()
        { return new SetSnapshot(s.end(this), SqlLiteral.unchain(id).getValueAs(String.class)); }
    |
        mode = TransactionModes()
        { return new SetTransaction(s.end(this), mode, false); }
    )
}

Statement SetParameterTail(Span s) :
{
    boolean local = false;
    final SqlIdentifier name;
    SqlNode value = null;
    SqlNode next;
    final TransactionMode mode;
    final Statement statement;
}
{
    [
        LOOKAHEAD({ (getToken(1).kind == SESSION || getToken(1).kind == LOCAL)
            && getToken(2).kind != EQ && getToken(2).kind != TO && getToken(2).kind != DOT })
        ( <SESSION> | <LOCAL> { local = true; } )
    ]
    (
        LOOKAHEAD({ getToken(1).kind == ROLE && getToken(2).kind != EQ && getToken(2).kind != TO })
        statement = SetRoleTail(s, local) { return statement; }
    |
        LOOKAHEAD({ getToken(1).kind == SESSION && getToken(2).kind == AUTHORIZATION
            || getToken(0).kind == SESSION && getToken(1).kind == AUTHORIZATION })
        [ <SESSION> ] <AUTHORIZATION> { name = new SqlIdentifier("session_authorization", getPos()); }
        ( <DEFAULT_> | value = ParameterValue() )
        { return new SetParameter(s.end(this), name, value, local); }
    |
        LOOKAHEAD(2)
        <CHARACTERISTICS> <AS> <TRANSACTION> mode = TransactionModes()
        { return new SetTransaction(s.end(this), mode, true); }
    |
        LOOKAHEAD(3)
        <TIME> <ZONE> { name = new SqlIdentifier("timezone", getPos()); }
        ( <DEFAULT_> | value = ParameterValue() )
        { return new SetParameter(s.end(this), name, value, local); }
    |
        LOOKAHEAD({ getToken(1).image.equalsIgnoreCase("NAMES")
            && getToken(2).kind != EQ && getToken(2).kind != TO && getToken(2).kind != DOT })
        SimpleIdentifier() { name = new SqlIdentifier("client_encoding", getPos()); }
        ( <DEFAULT_> | value = ParameterValue() )
        { return new SetParameter(s.end(this), name, value, local); }
    |
        name = CompoundIdentifier()
        ( <EQ> | <TO> )
        (
            <DEFAULT_>
        |
            value = ParameterValue()
            ( <COMMA> next = ParameterValue() { value = listed(name, value, next); } )*
        )
        { return new SetParameter(s.end(this), name, value, local); }
    )
}

/** The values of a list as one text, in which each is spelled as a name. */
JAVACODE SqlNode listed(SqlIdentifier name, SqlNode before, SqlNode next) {
    if (!name.isSimple() || !name.getSimple().matches("(?i)search_path|datestyle")) {
        throw ParseError.syntax(next.getParserPosition(), "only search_path and datestyle take a list",
            "give one value");
    }
    return SetParameter.list(name, before, next);
}

SqlNode ParameterValue() :
{
    final SqlNode value;
}
{
    (
        LOOKAHEAD(3)
        value = Literal()
    |
        value = SimpleIdentifier()
    |
        <ON> { value = SqlLiteral.createBoolean(true, getPos()); }
    |
        <GROUP> { value = new SqlIdentifier("group", getPos()); }
    )
    { return value; }
}

Statement ResetStatement() :
{
    final Span s;
    final SqlIdentifier name;
}
{
    <RESET> { s = span(); }
    (
        <ALL> { return new ResetAll(s.end(this)); }
    |
        LOOKAHEAD(2)
        <SESSION> <AUTHORIZATION>
        { return new SetParameter(s.end(this), new SqlIdentifier("session_authorization", getPos()), null, false); }
    |
        LOOKAHEAD(2)
        <TIME> <ZONE> { return new SetParameter(s.end(this), new SqlIdentifier("timezone", getPos()), null, false); }
    |
        name = CompoundIdentifier() { return new SetParameter(s.end(this), name, null, false); }
    )
}

/** SET name {= | TO} {value | DEFAULT}, RESET {name | ALL}: for the whole system. */
Statement AlterSystemTail(Span s, SqlIdentifier database) :
{
    SqlIdentifier name = null;
    SqlNode value = null;
}
{
    (
        <SET>
        name = CompoundIdentifier()
        ( <EQ> | <TO> )
        ( <DEFAULT_> | value = ParameterValue() )
    |
        <RESET> ( <ALL> | name = CompoundIdentifier() )
    )
    { return new AlterSystem(s.end(this), name, value, database); }
}

Statement UseStatement() :
{
    final Span s;
    final SqlIdentifier name;
}
{
    <USE> { s = span(); }
    [ LOOKAHEAD(2) <SCHEMA> ]
    name = SimpleIdentifier()
    { return new UseSchema(s.end(this), name); }
}

/** CONSTRAINTS {ALL | name, ...} {DEFERRED | IMMEDIATE}. */
Statement SetConstraintsTail(Span s) :
{
    SqlNodeList names = SqlNodeList.EMPTY;
    boolean deferred = false;
}
{
    <CONSTRAINTS> ( <ALL> | names = NameList() ) ( <DEFERRED> { deferred = true; } | <IMMEDIATE> )
    { return new SetConstraints(s.end(this), names, deferred); }
}
