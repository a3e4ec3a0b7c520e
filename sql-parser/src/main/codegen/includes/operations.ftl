<#-- CHECKPOINT, CHECK DATABASE, ANALYZE [COMPRESSION], BACKUP, RESTORE, ALTER DATABASE. -->

/** What follows ALTER DATABASE; PostgresObjects has told everything that does not begin like this. */
Statement AlterDatabaseTail(Span s) :
{
    SqlNode dropped = null;
    SqlNode added = null;
    SqlNode address = null;
    final SqlNode drained;
    final boolean ifNone;
    final int number;
    final int other;
    final SqlIdentifier setting;
    final SqlNode value;
    final SqlIdentifier database;
    final Statement statement;
}
{
    LOOKAHEAD({ getToken(2).kind == SET || getToken(2).kind == RESET })
    database = SimpleIdentifier() statement = AlterSystemTail(s, database) { return statement; }
|
    LOOKAHEAD({ getToken(1).kind == ADD && getToken(2).image.equalsIgnoreCase("SHARDS") })
    <ADD> SimpleIdentifier() ifNone = IfNotExists() number = UnsignedIntLiteral()
    { return new AlterShards(s.end(this), ifNone ? AlterShards.Action.ADD_IF_NONE : AlterShards.Action.ADD, List.of(number)); }
|
    LOOKAHEAD({ wordAhead("SPLIT") })
    SimpleIdentifier() SimpleIdentifier() number = UnsignedIntLiteral()
    { return new AlterShards(s.end(this), AlterShards.Action.SPLIT, List.of(number)); }
|
    <MERGE> SimpleIdentifier() number = UnsignedIntLiteral() <COMMA> other = UnsignedIntLiteral()
    { return new AlterShards(s.end(this), AlterShards.Action.MERGE, List.of(number, other)); }
|
    <MOVE> SimpleIdentifier() number = UnsignedIntLiteral()
    (
        <FROM> dropped = StringLiteral()
    |
        LOOKAHEAD({ wordAhead("LEADER") }) SimpleIdentifier()
    )
    <TO> added = StringLiteral()
    { return new MoveShard(s.end(this), number, dropped, added); }
|
    <SET> setting = SimpleIdentifier() ( <EQ> | <TO> )
    (
        <ON> { value = SqlLiteral.createCharString("on", getPos()); }
    |
        <DEFAULT_> { value = null; }
    |
        LOOKAHEAD({ wordAhead("OFF") })
        SimpleIdentifier() { value = SqlLiteral.createCharString("off", getPos()); }
    |
        value = Literal()
    )
    { return new SetDatabaseOption(s.end(this), setting, value); }
|
    LOOKAHEAD({ wordAhead("REBALANCE") })
    SimpleIdentifier() SimpleIdentifier()
    { return new AlterShards(s.end(this), AlterShards.Action.REBALANCE, List.of()); }
|
    LOOKAHEAD({ wordAhead("ROTATE") })
    SimpleIdentifier() SimpleIdentifier() <KEY> { return new RotateEncryptionKey(s.end(this)); }
|
    LOOKAHEAD({ wordAhead("DESTROY") })
    SimpleIdentifier() SimpleIdentifier() <KEY> <FOR> <SCHEMA> setting = SimpleIdentifier()
    { return new DestroySchemaKey(s.end(this), setting); }
|
    LOOKAHEAD({ wordAhead("DRAIN") })
    SimpleIdentifier() SimpleIdentifier() drained = StringLiteral()
    { return new AlterNodes(s.end(this), null, null, null, drained); }
|
    (
        <ADD> SimpleIdentifier() added = StringLiteral() <AT> address = StringLiteral()
    |
        <DROP> SimpleIdentifier() dropped = StringLiteral()
    |
        <REPLACE> SimpleIdentifier() dropped = StringLiteral()
        <WITH> added = StringLiteral() <AT> address = StringLiteral()
    )
    { return new AlterNodes(s.end(this), dropped, added, address, null); }
}

Statement OperationStatement() :
{
    final Span s;
    SqlIdentifier table = null;
    final SqlNode uri;
    SqlNode directory = null;
    SqlNode until = null;
    final SqlNodeList options;
}
{
    <CHECKPOINT> { return new Checkpoint(getPos()); }
|
    <CHECK> { s = span(); } <DATABASE> { return new CheckDatabase(s.end(this)); }
|
    <ANALYZE> { s = span(); }
    (
        LOOKAHEAD({ wordBeforeName("COMPRESSION") })
        SimpleIdentifier() table = CompoundIdentifier()
        { return new AnalyzeCompression(s.end(this), table); }
    |
        [ MaintenanceOptions() | <VERBOSE> ] { return AnalyzedTables(s, false); }
    )
|
    <BACKUP> { s = span(); }
    (
        <DATABASE> <TO> uri = StringLiteral() { return new BackupDatabase(s.end(this), uri); }
    |
        LOOKAHEAD({ wordAhead("VERIFY") })
        SimpleIdentifier() uri = StringLiteral() { return new VerifyBackup(s.end(this), uri); }
    )
|
    <RESTORE> { s = span(); } <DATABASE> <FROM> uri = StringLiteral()
    [ <TO> directory = StringLiteral() ]
    [
        LOOKAHEAD({ wordAhead("UNTIL") })
        SimpleIdentifier() until = Expression(ExprContext.ACCEPT_NON_QUERY)
    ]
    options = WithOptions()
    { return new RestoreDatabase(s.end(this), uri, directory, until, options); }
}

/** DATABASE [IF NOT EXISTS] name [WITH] [option [=] value] ... */
Statement CreateDatabaseStatement(Span s) :
{
    final boolean ifNotExists;
    final SqlIdentifier name;
    final List<SqlNode> options = new ArrayList<SqlNode>();
    SqlIdentifier option;
    SqlNode value;
}
{
    <DATABASE> ifNotExists = IfNotExists() name = SimpleIdentifier() [ <WITH> ]
    (
        option = SimpleIdentifier() [ <LIMIT> ] [ <EQ> ]
        (
            <DEFAULT_>
        |
            value = OptionValue() { options.add(new OptionEntry(Span.of(option).end(this), option, value)); }
        )
    )*
    { return new DatabaseStatement(s.end(this), true, ifNotExists, name, new SqlNodeList(options, s.pos())); }
}

/** DROP DATABASE [IF EXISTS] name [[WITH] (FORCE)]. */
Statement DropDatabaseStatement() :
{
    final Span s;
    final boolean ifExists;
    final SqlIdentifier name;
    SqlNodeList options = SqlNodeList.EMPTY;
}
{
    <DROP> { s = span(); } <DATABASE> ifExists = IfExists() name = SimpleIdentifier()
    [ [ <WITH> ] options = OptionList() ]
    { return new DatabaseStatement(s.end(this), false, ifExists, name, options); }
}
