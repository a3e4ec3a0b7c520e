<#-- Foreign servers, user mappings and foreign tables (SQL/MED). -->

/** The statements for which foreignStatementAhead() is true. */
Statement ForeignStatement() :
{
    final Span s;
    final Statement statement;
}
{
    (
        <CREATE> { s = span(); }
        (
            statement = CreateServerTail(s)
        |
            statement = CreateForeignTableTail(s)
        |
            statement = UserMappingTail(s, UserMappingStatement.Verb.CREATE)
        )
    |
        <ALTER> { s = span(); }
        (
            statement = AlterServerTail(s)
        |
            statement = AlterForeignTableTail(s)
        |
            statement = UserMappingTail(s, UserMappingStatement.Verb.ALTER)
        )
    |
        <DROP> { s = span(); }
        (
            <SERVER> statement = DropForeignTail(s, SchemaObject.SERVER)
        |
            <FOREIGN> <TABLE> statement = DropForeignTail(s, SchemaObject.FOREIGN_TABLE)
        |
            statement = UserMappingTail(s, UserMappingStatement.Verb.DROP)
        )
    |
        <IMPORT> { s = span(); } statement = ImportForeignSchemaTail(s)
    )
    { return statement; }
}

Statement CreateServerTail(Span s) :
{
    final boolean ifNotExists;
    final SqlIdentifier name;
    final SqlIdentifier wrapper;
    final List<OptionChange> options = new ArrayList<OptionChange>();
}
{
    <SERVER> ifNotExists = IfNotExists()
    name = SimpleIdentifier()
    <FOREIGN> <DATA> <WRAPPER> wrapper = SimpleIdentifier()
    [ ForeignOptions(options) ]
    { return new CreateServer(s.end(this), name, ifNotExists, wrapper, options); }
}

Statement AlterServerTail(Span s) :
{
    final SqlIdentifier name;
    SqlIdentifier newName = null;
    final List<OptionChange> options = new ArrayList<OptionChange>();
}
{
    <SERVER> name = SimpleIdentifier()
    ( <RENAME> <TO> newName = SimpleIdentifier() | ForeignOptions(options) )
    { return new AlterServer(s.end(this), name, newName, options); }
}

Statement DropForeignTail(Span s, SchemaObject object) :
{
    final boolean ifExists;
    final SqlNodeList names;
    final boolean cascade;
}
{
    ifExists = IfExists()
    names = NameList()
    cascade = CascadeOption()
    { return new DropStatement(s.end(this), object, names, ifExists, cascade); }
}

Statement UserMappingTail(Span s, UserMappingStatement.Verb verb) :
{
    boolean conditional = false;
    SqlIdentifier role = null;
    final SqlIdentifier server;
    final List<OptionChange> options = new ArrayList<OptionChange>();
}
{
    <USER> SimpleIdentifier()
    [ LOOKAHEAD({ verb == UserMappingStatement.Verb.CREATE && wordAhead("IF") }) <IF> <NOT> <EXISTS> { conditional = true; } ]
    [ LOOKAHEAD({ verb == UserMappingStatement.Verb.DROP && wordAhead("IF") }) <IF> <EXISTS> { conditional = true; } ]
    <FOR>
    (
        LOOKAHEAD(1) ( <CURRENT_USER> | <CURRENT_ROLE> | <USER> )
    |
        role = SimpleIdentifier()
    )
    <SERVER> server = SimpleIdentifier()
    [ LOOKAHEAD({ verb != UserMappingStatement.Verb.DROP && getToken(1).kind == OPTIONS }) ForeignOptions(options) ]
    { return new UserMappingStatement(s.end(this), verb, conditional, role, server, options); }
}

Statement CreateForeignTableTail(Span s) :
{
    final boolean ifNotExists;
    final SqlIdentifier name;
    final List<SqlNode> elements = new ArrayList<SqlNode>();
    final Map<String, List<OptionChange>> columnOptions = new HashMap<String, List<OptionChange>>();
    final SqlIdentifier server;
    final List<OptionChange> options = new ArrayList<OptionChange>();
}
{
    <FOREIGN> <TABLE> ifNotExists = IfNotExists()
    name = CompoundIdentifier()
    <LPAREN>
    AddForeignTableElement(elements, columnOptions)
    ( <COMMA> AddForeignTableElement(elements, columnOptions) )*
    <RPAREN>
    <SERVER> server = SimpleIdentifier()
    [ ForeignOptions(options) ]
    {
        final CreateTable table = new CreateTable(s.end(this),
            new CreateTable.Clauses(name, false, ifNotExists, new SqlNodeList(elements, s.pos()),
                null, null, null, SqlNodeList.EMPTY, null, null, true, CreateTable.CommitAction.PRESERVE_ROWS));
        TableElementRules.check(table);
        return new CreateForeignTable(s.end(this), table, columnOptions, server, options);
    }
}

/** A table element; the OPTIONS of a column stand before or behind its other properties. */
void AddForeignTableElement(List<SqlNode> elements, Map<String, List<OptionChange>> columnOptions) :
{
    final List<OptionChange> options = new ArrayList<OptionChange>();
    ColumnDefinition column;
}
{
    AddTableElement(elements)
    [
        LOOKAHEAD({ getToken(1).kind == OPTIONS && elements.get(elements.size() - 1) instanceof ColumnDefinition })
        column = ColumnOptionsTail((ColumnDefinition) elements.get(elements.size() - 1), options)
        {
            elements.set(elements.size() - 1, column);
            columnOptions.put(column.name.getSimple(), options);
        }
    ]
}

ColumnDefinition ColumnOptionsTail(ColumnDefinition column, List<OptionChange> options) :
{
    ColumnDefinition.Properties properties = column.properties;
}
{
    ForeignOptions(options)
    ( LOOKAHEAD(1) properties = ColumnProperty(column.name, properties) )*
    { return new ColumnDefinition(column.getParserPosition(), column.name, column.type, properties); }
}

Statement AlterForeignTableTail(Span s) :
{
    final boolean ifExists;
    final SqlIdentifier table;
    final SqlIdentifier role;
    final List<SqlNode> actions = new ArrayList<SqlNode>();
}
{
    <FOREIGN> <TABLE> ifExists = IfExists()
    table = TableWithHeirs()
    [
        LOOKAHEAD({ wordAhead("OWNER") })
        role = OwnerTo()
        { return new AlterOwner(s.end(this), GrantTarget.RELATION, "TABLE", table, role); }
    ]
    AddForeignTableAction(actions)
    ( <COMMA> AddForeignTableAction(actions) )*
    {
        return new AlterTable(s.end(this), SchemaObject.FOREIGN_TABLE, table, ifExists,
            new SqlNodeList(actions, SqlParserPos.sum(actions)));
    }
}

void AddForeignTableAction(List<SqlNode> actions) :
{
    final List<OptionChange> options = new ArrayList<OptionChange>();
    SqlIdentifier column = null;
    final SqlNode action;
}
{
    LOOKAHEAD([ <ALTER> [ <COLUMN> ] SimpleIdentifier() ] <OPTIONS> <LPAREN>)
    [ <ALTER> [ <COLUMN> ] column = SimpleIdentifier() ]
    ForeignOptions(options)
    { actions.add(new SetForeignOptions(getPos(), column, options)); }
|
    action = AlterTableAction() { actions.add(action); }
    [
        LOOKAHEAD({ getToken(1).kind == OPTIONS && action instanceof AddColumn })
        ForeignOptions(options)
        { actions.add(new SetForeignOptions(getPos(), ((AddColumn) action).column.name, options)); }
    ]
}

Statement ImportForeignSchemaTail(Span s) :
{
    final SqlIdentifier remote;
    boolean except = false;
    SqlNodeList tables = SqlNodeList.EMPTY;
    final SqlIdentifier server;
    final SqlIdentifier local;
}
{
    <FOREIGN> <SCHEMA> remote = SimpleIdentifier()
    [ ( <LIMIT> <TO> | <EXCEPT> { except = true; } ) tables = ParenthesizedSimpleIdentifierList() ]
    <FROM> <SERVER> server = SimpleIdentifier()
    <INTO> local = SimpleIdentifier()
    { return new ImportForeignSchema(s.end(this), remote, except, tables, server, local); }
}

/** OPTIONS ([ADD | SET | DROP] name ['value'], ...). */
void ForeignOptions(List<OptionChange> options) :
{
}
{
    <OPTIONS>
    try {
        <LPAREN> AddForeignOption(options) ( <COMMA> AddForeignOption(options) )* <RPAREN>
    } catch (ParseException e) {
        // The usual message quotes the token, which may be a password.
        throw ParseError.syntax(getPos(), "the list of options is malformed",
            "write OPTIONS (name 'value', ...), with each value in single quotes");
    }
}

void AddForeignOption(List<OptionChange> options) :
{
    OptionChange.Action action = OptionChange.Action.ADD;
    String name;
    final SqlNode value;
}
{
    LOOKAHEAD(1)
    <DROP> name = ForeignOptionName()
    { options.add(new OptionChange(OptionChange.Action.DROP, name, null)); }
|
    [ LOOKAHEAD(1) ( <ADD> | <SET> { action = OptionChange.Action.SET; } ) ]
    name = ForeignOptionName()
    value = StringLiteral()
    { options.add(new OptionChange(action, name, SqlLiteral.unchain(value).getValueAs(String.class))); }
}

String ForeignOptionName() :
{
    final SqlIdentifier name;
}
{
    LOOKAHEAD(1) <USER> { return "user"; }
|
    name = SimpleIdentifier() { return name.getSimple(); }
}
