<#-- The choice among statements by their first word. -->

SqlNode SqlStmt() :
{
    SqlNode statement;
    final Span s;
}
{
    (
        LOOKAHEAD({ getToken(1).kind == WITH })
        statement = WithStatement()
        statement = LockingClauses(statement)
        { statement = intoTable(statement); }
    |
        LOOKAHEAD({ queryAhead() })
        statement = OrderedQueryOrExpr(ExprContext.ACCEPT_QUERY)
        statement = LockingClauses(statement)
        { statement = intoTable(statement); }
    |
        statement = ModificationStatement()
    |
        LOOKAHEAD({ foreignStatementAhead() })
        statement = ForeignStatement()
    |
        LOOKAHEAD({ getToken(1).kind == CREATE && getToken(2).image.equalsIgnoreCase("TOKEN") })
        statement = CreateTokenStatement()
    |
        LOOKAHEAD({ getToken(1).kind == REVOKE && getToken(2).image.equalsIgnoreCase("TOKEN")
            && getToken(3).kind != FROM && getToken(3).kind != COMMA })
        <REVOKE> { s = span(); } SimpleIdentifier() statement = SimpleIdentifier()
        { statement = new RevokeToken(s.end(this), (SqlIdentifier) statement); }
    |
        statement = CreateStatement()
    |
        LOOKAHEAD(2)
        <ALTER> { s = span(); }
        ( <USER> | <ROLE> ) statement = RoleTail(s, false, getToken(0).kind == USER)
    |
        LOOKAHEAD(2)
        <ALTER> { s = span(); } <POLICY> statement = PolicyTail(s, false)
    |
        LOOKAHEAD(2)
        <ALTER> { s = span(); } statement = DefaultPrivilegesTail(s)
    |
        LOOKAHEAD({ getToken(1).kind == ALTER && getToken(2).kind == GROUP })
        <ALTER> { s = span(); } statement = GroupTail(s)
    |
        LOOKAHEAD(2)
        <ALTER> { s = span(); } <SYSTEM> statement = AlterSystemTail(s, null)
    |
        LOOKAHEAD(2)
        <ALTER> { s = span(); } <DATABASE> statement = AlterDatabaseTail(s)
    |
        <ALTER> { s = span(); }
        (
            statement = AlterTableStatement(s)
        |
            LOOKAHEAD(RenamedRelation() IfExists() CompoundIdentifier()
                ( <RENAME> | <SET> ( <SCHEMA> | <LPAREN> | <TIERING> ) | <RESET> ))
            statement = AlterRelationStatement(s)
        |
            LOOKAHEAD(<MATERIALIZED> <VIEW> IfExists() CompoundIdentifier() <ADD>)
            statement = AlterRelationStatement(s)
        |
            LOOKAHEAD(AlterSequenceHead())
            statement = AlterSequenceStatement(s)
        |
            statement = AlterTypeStatement(s)
        |
            statement = AlterDomainStatement(s)
        |
            statement = AlterTierStatement(s)
        |
            LOOKAHEAD(<SCHEMA> SimpleIdentifier() <RENAME>)
            statement = RenameSchemaStatement(s)
        |
            statement = AlterOtherOwner(s)
        |
            statement = AlterPropertyGraphStatement(s)
        )
    |
        statement = GrantStatement(false)
    |
        LOOKAHEAD(2)
        statement = DropDatabaseStatement()
    |
        statement = DropObjectStatement()
    |
        statement = TruncateStatement()
    |
        statement = CommentStatement()
    |
        LOOKAHEAD({ (getToken(1).kind == COMMIT || getToken(1).kind == ROLLBACK)
            ? getToken(2).image.equalsIgnoreCase("PREPARED")
            : getToken(1).kind == PREPARE && getToken(2).kind == TRANSACTION
                && getToken(3).kind != AS && getToken(3).kind != LPAREN })
        statement = TwoPhaseStatement()
    |
        statement = TransactionStatement()
    |
        LOOKAHEAD({ wordAhead("ABORT") })
        statement = TransactionStatement()
    |
        statement = SetStatement()
    |
        statement = ResetStatement()
    |
        statement = UseStatement()
    |
        statement = ShowStatement()
    |
        statement = DescribeStatement()
    |
        statement = ExplainAnyStatement()
    |
        statement = CopyTableStatement()
    |
        LOOKAHEAD({ wordAhead("VACUUM") })
        statement = VacuumStatement()
    |
        LOOKAHEAD({ wordAhead("DISCARD") })
        statement = DiscardStatement()
    |
        LOOKAHEAD({ wordAhead("LISTEN") || wordAhead("UNLISTEN") || wordAhead("NOTIFY") })
        statement = ChannelTail()
    |
        LOOKAHEAD({ wordAhead("LOCK") })
        statement = LockTableStatement()
    |
        LOOKAHEAD({ wordAhead("ADVANCE") && getToken(2).image.equalsIgnoreCase("CONSUMER") })
        statement = AdvanceConsumerStatement()
    |
        LOOKAHEAD({ wordAhead("OBSERVE") || wordAhead("ENTANGLE") || wordAhead("TRAVERSE") })
        statement = ShortEntityStatement()
    |
        LOOKAHEAD({ wordAhead("REINDEX") })
        statement = ReindexStatement()
    |
        LOOKAHEAD({ wordAhead("CLUSTER") })
        statement = ClusterStatement()
    |
        statement = OperationStatement()
    |
        statement = RefreshStatement()
    |
        statement = PrepareStatement()
    |
        statement = ExecuteStatement()
    |
        statement = DeallocateStatement()
    |
        statement = CallStatement()
    |
        statement = UnsupportedStatement()
    )
    { return withoutInnerWrites(statement); }
}

SqlNode ModificationStatement() :
{
    final SqlNode statement;
}
{
    (
        LOOKAHEAD({ getToken(1).kind == INSERT && getToken(2).image.equalsIgnoreCase("HISTORY") })
        statement = InsertHistoryStatement()
    |
        statement = InsertStatement()
    |
        statement = UpdateStatement()
    |
        LOOKAHEAD({ getToken(1).kind == DELETE && getToken(2).image.equalsIgnoreCase("HISTORY") })
        statement = DeleteHistoryStatement()
    |
        statement = DeleteStatement()
    |
        statement = MergeStatement()
    )
    { return statement; }
}

/** WITH before a query or a modification; what it names may be modifications too. */
SqlNode WithStatement() :
{
    final SqlNodeList items;
    SqlNode body;
    final List<Object> queries = new ArrayList<Object>();
}
{
    items = WithList()
    (
        LOOKAHEAD({ modificationAhead(1) })
        body = ModificationStatement()
        { return modifying(items, body); }
    |
        body = LeafQueryOrExpr(ExprContext.ACCEPT_QUERY) { queries.add(body); }
        ( AddSetOpQuery(queries, ExprContext.ACCEPT_QUERY) )*
        {
            final boolean modifying = hasModification(items);
            body = SqlParserUtil.toTree(queries);
            body = modifying ? body : addWith(items, body);
        }
        body = OrderByLimitOpt(body)
        { return modifying ? modifying(items, body) : body; }
    )
}

/** Any number of locking clauses behind a query. */
SqlNode LockingClauses(SqlNode query) :
{
    Span s;
    List<SqlIdentifier> names;
    RowLock.Mode mode;
    SqlParserPos position;
}
{
    (
        LOOKAHEAD({ lockAhead() })
        { s = Span.of(); names = new ArrayList<SqlIdentifier>(); }
        mode = LockedRows(s, names) { position = s.end(this); }
        query = LimitBehindLock(query)
        { query = locked(query, mode, names, position); }
    )*
    { return query; }
}

/** LIMIT, OFFSET and FETCH may stand behind the lock too. */
SqlNode LimitBehindLock(SqlNode query) :
{
    SqlNode limited;
}
{
    (
        LOOKAHEAD({ getToken(1).kind == LIMIT || getToken(1).kind == OFFSET || getToken(1).kind == FETCH })
        limited = OrderByLimitOpt(query) { return RowLock.limited(query, limited); }
    |
        { return query; }
    )
}

/** FOR {[NO KEY] UPDATE | [KEY] SHARE} [OF table, ...] [NOWAIT | SKIP LOCKED]. */
RowLock.Mode LockedRows(Span s, List<SqlIdentifier> names) :
{
    RowLock.Strength strength = RowLock.Strength.UPDATE;
    RowLock.Wait wait = RowLock.Wait.WAIT;
    SqlIdentifier name;
}
{
    <FOR> { s.add(this); }
    (
        <UPDATE>
    |
        <NO> <KEY> <UPDATE> { strength = RowLock.Strength.NO_KEY_UPDATE; }
    |
        <KEY> ShareWord() { strength = RowLock.Strength.KEY_SHARE; }
    |
        ShareWord() { strength = RowLock.Strength.SHARE; }
    )
    [
        <OF> name = CompoundIdentifier() { names.add(name); }
        ( <COMMA> name = CompoundIdentifier() { names.add(name); } )*
    ]
    [
        LOOKAHEAD({ wordAhead("NOWAIT") }) SimpleIdentifier() { wait = RowLock.Wait.NOWAIT; }
    |
        LOOKAHEAD({ wordAhead("SKIP") }) SimpleIdentifier() LockedWord() { wait = RowLock.Wait.SKIP_LOCKED; }
    ]
    { return new RowLock.Mode(strength, wait); }
}

void ShareWord() :
{
}
{
    LOOKAHEAD({ wordAhead("SHARE") }) SimpleIdentifier()
}

void LockedWord() :
{
}
{
    LOOKAHEAD({ wordAhead("LOCKED") }) SimpleIdentifier()
}

/** [TEMPORARY] [TABLE] name behind SELECT ... INTO. */
SelectInto IntoTable(SqlParserPos select) :
{
    boolean temporary = false;
    final SqlIdentifier table;
}
{
    [
        LOOKAHEAD({ temporaryAhead(TABLE) || temporaryAhead(IDENTIFIER) })
        [ <GLOBAL> | <LOCAL> ] SimpleIdentifier() { temporary = true; }
    ]
    [ <TABLE> ]
    table = CompoundIdentifier()
    { return new SelectInto(select, table, temporary); }
}

/** LISTEN channel, UNLISTEN {channel | *}, NOTIFY channel [, 'payload']. */
SqlNode ChannelTail() :
{
    final Span s;
    final SqlIdentifier word;
    final ChannelStatement.Kind kind;
    SqlIdentifier channel = null;
    SqlNode payload = null;
}
{
    word = SimpleIdentifier()
    {
        s = span();
        kind = ChannelStatement.Kind.valueOf(word.getSimple().toUpperCase(Locale.ROOT));
    }
    (
        <STAR>
    |
        channel = SimpleIdentifier() [ <COMMA> payload = StringLiteral() ]
    )
    {
        if (channel == null && kind != ChannelStatement.Kind.UNLISTEN
            || payload != null && kind != ChannelStatement.Kind.NOTIFY) {
            throw ParseError.syntax(getPos(), kind + " takes the name of one channel",
                "write UNLISTEN * for all, NOTIFY channel, 'text' to send a text");
        }
        return new ChannelStatement(s.end(this), kind, channel, payload);
    }
}

/** DISCARD {ALL | PLANS | SEQUENCES | TEMPORARY | TEMP}. */
SqlNode DiscardStatement() :
{
    final Span s;
    final SqlIdentifier word;
}
{
    SimpleIdentifier() { s = span(); }
    (
        <ALL> { return new DiscardState(s.end(this), DiscardState.Part.ALL); }
    |
        word = SimpleIdentifier()
        {
            switch (word.getSimple().toUpperCase(Locale.ROOT)) {
            case "PLANS": return new DiscardState(s.end(this), DiscardState.Part.PLANS);
            case "SEQUENCES": return new DiscardState(s.end(this), DiscardState.Part.SEQUENCES);
            case "TEMP":
            case "TEMPORARY": return new DiscardState(s.end(this), DiscardState.Part.TEMPORARY);
            default: throw ParseError.syntax(word.getParserPosition(),
                "\"" + word.getSimple() + "\" cannot be discarded", "write ALL, PLANS, SEQUENCES or TEMPORARY");
            }
        }
    )
}

/** LOCK [TABLE] [ONLY] name, ... [IN mode MODE] [NOWAIT]. */
SqlNode LockTableStatement() :
{
    final Span s;
    final SqlNodeList tables;
    LockTables.Mode mode = LockTables.Mode.ACCESS_EXCLUSIVE;
    boolean atOnce = false;
}
{
    SimpleIdentifier() { s = span(); }
    [ <TABLE> ]
    [ <ONLY> ]
    tables = NameList()
    [ <IN> mode = LockMode() ]
    [ LOOKAHEAD({ wordAhead("NOWAIT") }) SimpleIdentifier() { atOnce = true; } ]
    { return new LockTables(s.end(this), tables, mode, atOnce); }
}

LockTables.Mode LockMode() :
{
    final StringBuilder words = new StringBuilder();
    SqlIdentifier word;
}
{
    (
        LOOKAHEAD({ !wordAhead("MODE") })
        word = SimpleIdentifier() { words.append(words.length() == 0 ? "" : " ").append(word.getSimple()); }
    )+
    word = SimpleIdentifier()
    {
        for (LockTables.Mode mode : LockTables.Mode.values()) {
            if (mode.words().equalsIgnoreCase(words.toString())) {
                return mode;
            }
        }
        throw ParseError.syntax(word.getParserPosition(), "\"" + words + "\" is no mode of a lock",
            "the modes begin with ACCESS SHARE and end with ACCESS EXCLUSIVE");
    }
}

/** CLUSTER table [USING index | BY (column)]. */
SqlNode ClusterStatement() :
{
    final Span s;
    final SqlIdentifier table;
    SqlIdentifier index = null;
    SqlIdentifier column = null;
}
{
    SimpleIdentifier() { s = span(); }
    table = CompoundIdentifier()
    [
        <USING> index = SimpleIdentifier()
    |
        <BY> <LPAREN> column = SimpleIdentifier() <RPAREN>
    ]
    { return new ClusterTable(s.end(this), table, index, column); }
}

/** REINDEX [(VERBOSE)] {INDEX | TABLE | SCHEMA} [CONCURRENTLY] name. */
SqlNode ReindexStatement() :
{
    final Span s;
    final SchemaObject object;
    final SqlIdentifier name;
}
{
    SimpleIdentifier() { s = span(); }
    [ OptionList() ]
    (
        <INDEX> { object = SchemaObject.INDEX; }
    |
        <TABLE> { object = SchemaObject.TABLE; }
    |
        <SCHEMA> { object = SchemaObject.SCHEMA; }
    )
    [ LOOKAHEAD({ wordAhead("CONCURRENTLY") }) SimpleIdentifier() ]
    name = CompoundIdentifier()
    { return new Reindex(s.end(this), object, name); }
}

/** Old row versions are removed in the background, so only VACUUM FULL does more than ANALYZE. */
SqlNode VacuumStatement() :
{
    final Span s;
    boolean full = false;
}
{
    SimpleIdentifier() { s = span(); }
    (
        full = MaintenanceOptions()
    |
        [ <FULL> { full = true; } ]
        [ LOOKAHEAD({ wordAhead("FREEZE") }) SimpleIdentifier() ]
        [ LOOKAHEAD(1) <VERBOSE> ]
        [ LOOKAHEAD(1) <ANALYZE> ]
    )
    { return AnalyzedTables(s, full); }
}

/** Returns whether FULL is on. */
boolean MaintenanceOptions() :
{
    boolean full;
}
{
    <LPAREN> full = MaintenanceOption(false) ( <COMMA> full = MaintenanceOption(full) )* <RPAREN>
    { return full; }
}

boolean MaintenanceOption(boolean full) :
{
    final SqlIdentifier name;
    SqlNode value = null;
}
{
    <FULL> [ value = OptionValue() ] { return AnalyzeTable.isOn(value); }
|
    name = SimpleIdentifier() { AnalyzeTable.requireOption(name); } [ OptionValue() ] { return full; }
}

Statement AnalyzedTables(Span s, boolean full) :
{
    final List<List<String>> columns = new ArrayList<List<String>>();
    final List<SqlNode> tables = new ArrayList<SqlNode>();
}
{
    [ AddAnalyzedTable(tables, columns) ( <COMMA> AddAnalyzedTable(tables, columns) )* ]
    { return new AnalyzeTable(s.end(this), new SqlNodeList(tables, s.pos()), columns, full); }
}

void AddAnalyzedTable(List<SqlNode> tables, List<List<String>> columns) :
{
    final SqlIdentifier table;
    SqlNodeList listed = SqlNodeList.EMPTY;
}
{
    [ <ONLY> ] table = CompoundIdentifier() [ listed = ParenthesizedSimpleIdentifierList() ]
    { tables.add(table); columns.add(SqlIdentifier.simpleNames(listed)); }
}

/** PREPARE name [(type, ...)] AS statement; $1 and so on are names to the lexer. */
SqlNode PrepareStatement() :
{
    final Span s;
    final SqlIdentifier name;
    final List<SqlNode> types = new ArrayList<SqlNode>();
    SqlNode type;
    final SqlNode statement;
}
{
    <PREPARE> { s = span(); } name = SimpleIdentifier()
    [
        <LPAREN>
        type = DataType() { types.add(type); }
        ( <COMMA> type = DataType() { types.add(type); } )*
        <RPAREN>
    ]
    <AS> statement = SqlStmt()
    { return new PrepareNamed(s.end(this), name, new SqlNodeList(types, s.pos()), statement); }
}

SqlNode ExecuteStatement() :
{
    final Span s;
    final SqlIdentifier name;
    final List<SqlNode> arguments = new ArrayList<SqlNode>();
}
{
    <EXECUTE> { s = span(); } name = SimpleIdentifier()
    [
        <LPAREN>
        AddExpression(arguments, ExprContext.ACCEPT_SUB_QUERY)
        ( <COMMA> AddExpression(arguments, ExprContext.ACCEPT_SUB_QUERY) )*
        <RPAREN>
    ]
    { return new ExecuteNamed(s.end(this), name, new SqlNodeList(arguments, s.pos())); }
}

SqlNode DeallocateStatement() :
{
    final Span s;
    SqlIdentifier name = null;
}
{
    <DEALLOCATE> { s = span(); }
    [ LOOKAHEAD({ getToken(1).kind == PREPARE && getToken(2).kind != EOF }) <PREPARE> ]
    ( <ALL> | name = SimpleIdentifier() )
    { return new DeallocateNamed(s.end(this), name); }
}

SqlNode UnsupportedStatement() :
{
}
{
    ( <DECLARE> | <UPSERT> )
    {
        throw ParseError.unsupported(getPos(), getToken(0).image.toUpperCase(Locale.ROOT) + " is not supported",
            null);
    }
}

SqlNode CallStatement() :
{
    final Span s;
    final SqlNode call;
}
{
    <CALL> { s = span(); }
    call = NamedRoutineCall(SqlFunctionCategory.USER_DEFINED_PROCEDURE, ExprContext.ACCEPT_SUB_QUERY)
    { return new CallProcedure(s.end(this), (SqlCall) call); }
}

/** OBSERVE table KEY key, ENTANGLE graph KEY key WITH key [USING edges], TRAVERSE graph FROM key DEPTH n. */
SqlNode ShortEntityStatement() :
{
    final Span s;
    final EntityStatement.Verb verb = EntityStatement.Verb.valueOf(getToken(1).image.toUpperCase(Locale.ROOT));
    final SqlIdentifier target;
    final SqlNode key;
    SqlNode argument = null;
    SqlIdentifier edges = null;
}
{
    SimpleIdentifier() { s = span(); }
    target = CompoundIdentifier()
    (
        LOOKAHEAD({ verb == EntityStatement.Verb.TRAVERSE })
        <FROM> key = Expression(ExprContext.ACCEPT_SUB_QUERY)
        <DEPTH> <UNSIGNED_INTEGER_LITERAL> { argument = SqlLiteral.createExactNumeric(token.image, getPos()); }
    |
        LOOKAHEAD({ verb == EntityStatement.Verb.ENTANGLE })
        <KEY> key = Expression(ExprContext.ACCEPT_SUB_QUERY)
        <WITH> argument = Expression(ExprContext.ACCEPT_SUB_QUERY)
        [ <USING> edges = SimpleIdentifier() ]
    |
        <KEY> key = Expression(ExprContext.ACCEPT_SUB_QUERY)
    )
    { return new EntityStatement(s.end(this), verb, target, key, argument, edges); }
}
