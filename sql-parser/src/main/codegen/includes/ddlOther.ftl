<#-- Views, schemas, sequences, DROP, TRUNCATE, COMMENT ON. -->

Statement CreateStatement() :
{
    final Span s;
    boolean replace = false;
    final Statement statement;
}
{
    <CREATE> { s = span(); }
    [ <OR> <REPLACE> { replace = true; } ]
    (
        statement = CreateViewStatement(s, replace, false)
    |
        LOOKAHEAD({ temporaryAhead(VIEW) })
        [ <GLOBAL> | <LOCAL> ] SimpleIdentifier()
        statement = CreateViewStatement(s, replace, true)
    |
        LOOKAHEAD(2)
        statement = CreatePropertyGraphStatement(s, replace, false)
    |
        LOOKAHEAD({ temporaryAhead(PROPERTY) })
        [ <GLOBAL> | <LOCAL> ] SimpleIdentifier()
        statement = CreatePropertyGraphStatement(s, replace, true)
    |
        { requireNoReplace(s, replace); }
        statement = CreateOtherStatement(s)
    )
    { return statement; }
}

JAVACODE void requireNoReplace(Span s, boolean replace) {
    if (replace) {
        throw ParseError.syntax(s.end(this), "OR REPLACE is for views and property graphs only",
            "drop the object first");
    }
}

Statement CreateOtherStatement(Span s) :
{
    final Statement statement;
}
{
    (
        statement = CreateTableStatement(s, false)
    |
        LOOKAHEAD({ temporaryAhead(TABLE) })
        [ <GLOBAL> | <LOCAL> ] SimpleIdentifier()
        statement = CreateTableStatement(s, true)
    |
        LOOKAHEAD({ temporaryAhead(SEQUENCE) })
        [ <GLOBAL> | <LOCAL> ] SimpleIdentifier()
        statement = CreateSequenceStatement(s, true)
    |
        LOOKAHEAD({ wordAhead("UNLOGGED") && getToken(2).kind == TABLE })
        SimpleIdentifier()
        statement = CreateTableStatement(s, false)
    |
        LOOKAHEAD({ wordAhead("UNLOGGED") && getToken(2).kind == SEQUENCE })
        SimpleIdentifier() statement = CreateSequenceStatement(s, false)
    |
        LOOKAHEAD(2)
        statement = CreateMaterializedViewStatement(s)
    |
        LOOKAHEAD(2)
        statement = CreateVectorIndexStatement(s)
    |
        LOOKAHEAD(2)
        statement = CreateTextIndexStatement(s)
    |
        LOOKAHEAD(2)
        statement = CreateIndexStatement(s)
    |
        statement = CreateSchemaStatement(s)
    |
        statement = CreateDatabaseStatement(s)
    |
        statement = CreateSequenceStatement(s, false)
    |
        statement = CreateTierStatement(s)
    |
        LOOKAHEAD({ wordAhead("GROUP") })
        <GROUP> statement = RoleTail(s, true, false)
    |
        ( <USER> | <ROLE> ) statement = RoleTail(s, true, getToken(0).kind == USER)
    |
        <POLICY> statement = PolicyTail(s, true)
    |
        statement = CreateTypeStatement(s)
    |
        statement = CreateDomainStatement(s)
    |
        statement = CreateCollationStatement(s)
    |
        statement = UnsupportedCreate()
    )
    { return statement; }
}

Statement UnsupportedCreate() :
{
}
{
    ( <FUNCTION> | <PROCEDURE> | <TRIGGER> )
    {
        throw ParseError.unsupported(getPos(),
            "CREATE " + getToken(0).image.toUpperCase(Locale.ROOT) + " is not supported", null);
    }
}

Statement CreateViewStatement(Span s, boolean replace, boolean temporary) :
{
    final boolean ifNotExists;
    final SqlIdentifier name;
    SqlNodeList columns = null;
    final SqlNodeList options;
    boolean recursive = false;
    SqlNode query;
    final CreateView.CheckOption check;
}
{
    [ <RECURSIVE> { recursive = true; } ] <VIEW> ifNotExists = IfNotExists()
    name = CompoundIdentifier()
    [ columns = ParenthesizedSimpleIdentifierList() ]
    options = WithOptions()
    <AS> query = QueryOnly()
    { query = recursive ? recursiveView(name, columns, query) : query; }
    check = ViewCheckOption()
    {
        return new CreateView(s.end(this),
            new CreateView.Clauses(name, replace, temporary, ifNotExists, columns, options, query, check));
    }
}

/** {SET | RESET} (options). */
SqlNode ViewOptionsAction() :
{
    final Span s = Span.of();
    final boolean reset;
    final SqlNodeList options;
}
{
    ( <SET> { reset = false; } | <RESET> { reset = true; } ) { s.add(this); }
    options = OptionList()
    { return new SetViewOptions(s.end(this), reset, options); }
}

/** [WITH [LOCAL | CASCADED] CHECK OPTION]. */
CreateView.CheckOption ViewCheckOption() :
{
    CreateView.CheckOption check = CreateView.CheckOption.CASCADED;
}
{
    <WITH>
    [ <LOCAL> { check = CreateView.CheckOption.LOCAL; } | <CASCADED> ]
    <CHECK> <OPTION>
    { return check; }
|
    { return CreateView.CheckOption.NONE; }
}

Statement CreateMaterializedViewStatement(Span s) :
{
    final boolean ifNotExists;
    final SqlIdentifier name;
    SqlNodeList columns = null;
    SqlIdentifier word = null;
    ContinuousRefresh refresh = null;
    final SqlNode query;
    final boolean withData;
}
{
    <MATERIALIZED> <VIEW> ifNotExists = IfNotExists()
    name = CompoundIdentifier()
    [ columns = ParenthesizedSimpleIdentifierList() ]
    [ <ON> word = SimpleIdentifier() <TABLE> { CreateMaterializedView.requirePrebuilt(word); } ]
    [ refresh = ContinuousRefresh() ]
    <AS> query = QueryOnly()
    withData = WithData()
    {
        return new CreateMaterializedView(s.end(this),
            new CreateMaterializedView.Clauses(name, ifNotExists, columns, refresh, query, withData, word != null));
    }
}

/** [WITH [NO] DATA]. */
boolean WithData() :
{
    boolean withData = true;
}
{
    [
        LOOKAHEAD(2)
        <WITH> [ <NO> { withData = false; } ] <DATA>
    ]
    { return withData; }
}

Statement RefreshStatement() :
{
    final Span s;
    final SqlIdentifier name;
    boolean withData = true;
    SqlNode condition = null;
}
{
    <REFRESH> { s = span(); } <MATERIALIZED> <VIEW>
    [ LOOKAHEAD({ wordAhead("CONCURRENTLY") }) SimpleIdentifier() ]
    name = CompoundIdentifier()
    ( condition = Where() | withData = WithData() )
    { return new RefreshMaterializedView(s.end(this), name, withData, condition); }
}

Statement CreateSchemaStatement(Span s) :
{
    final SqlNodeList elements;
    final boolean ifNotExists;
    SqlIdentifier name = null;
    SqlIdentifier owner = null;
}
{
    <SCHEMA> ifNotExists = IfNotExists()
    (
        LOOKAHEAD(2) owner = SchemaOwner()
    |
        name = SimpleIdentifier() [ owner = SchemaOwner() ]
    )
    elements = SchemaElements()
    {
        if (ifNotExists && !elements.isEmpty()) {
            throw ParseError.unsupported(elements.getParserPosition(),
                "CREATE SCHEMA IF NOT EXISTS cannot have elements", "create them with statements of their own");
        }
        return new CreateSchema(s.end(this), name, owner, ifNotExists, elements);
    }
}

SqlIdentifier SchemaOwner() :
{
    final SqlIdentifier role;
}
{
    <AUTHORIZATION> role = RoleName() { return role; }
}

/** The tables, views, sequences and indexes of CREATE SCHEMA. */
SqlNodeList SchemaElements() :
{
    final List<SqlNode> elements = new ArrayList<SqlNode>();
    Span s;
    Statement element;
}
{
    (
        <CREATE> { s = span(); }
        (
            element = CreateTableStatement(s, false)
        |
            element = CreateViewStatement(s, false, false)
        |
            element = CreateSequenceStatement(s, false)
        |
            element = CreateIndexStatement(s)
        )
        { elements.add(element); }
    )*
    { return elements.isEmpty() ? SqlNodeList.EMPTY : new SqlNodeList(elements, SqlParserPos.sum(elements)); }
}

Statement CreateCollationStatement(Span s) :
{
    final boolean ifNotExists;
    final SqlIdentifier name;
    final SqlNode source;
}
{
    <COLLATION> ifNotExists = IfNotExists() name = CompoundIdentifier()
    ( <FROM> source = CollationName() | source = OptionList() )
    { return new CreateCollation(s.end(this), name, ifNotExists, source); }
}

Statement CreateSequenceStatement(Span s, boolean temporary) :
{
    final boolean ifNotExists;
    final SqlIdentifier name;
    final SequenceOptions options;
}
{
    <SEQUENCE> ifNotExists = IfNotExists() name = CompoundIdentifier()
    options = SequenceOptionList()
    { return new CreateSequence(s.end(this), name, temporary, ifNotExists, options); }
}

/** TYPE name AS ENUM ('label', ...). */
Statement CreateTypeStatement(Span s) :
{
    final SqlIdentifier name;
    final List<SqlNode> labels = new ArrayList<SqlNode>();
    SqlNode label;
}
{
    <TYPE> name = CompoundIdentifier() <AS>
    (
        LOOKAHEAD({ wordAhead("ENUM") }) SimpleIdentifier()
        <LPAREN>
        [
            label = StringLiteral() { labels.add(label); }
            ( <COMMA> label = StringLiteral() { labels.add(label); } )*
        ]
        <RPAREN>
        { return new CreateEnum(s.end(this), name, new SqlNodeList(labels, s.pos())); }
    |
        <LPAREN> [ AddCompositeField(labels) ( <COMMA> AddCompositeField(labels) )* ] <RPAREN>
        { return new CreateComposite(s.end(this), name, new SqlNodeList(labels, s.pos())); }
    |
        SimpleIdentifier()
        { throw ParseError.unsupported(getPos(), "CREATE TYPE makes enumerations and composite types only", "write AS ENUM ('a', 'b') or AS (name type, ...)"); }
    )
}

void AddCompositeField(List<SqlNode> fields) :
{
    final SqlIdentifier name;
    final SqlDataTypeSpec type;
}
{
    name = SimpleIdentifier() type = DataType()
    { fields.add(new ColumnDefinition(name.getParserPosition(), name, type, ColumnDefinition.Properties.NONE)); }
}

/** DOMAIN name [AS] type with properties as those of a column. */
Statement CreateDomainStatement(Span s) :
{
    final SqlIdentifier name;
    final SqlDataTypeSpec type;
    ColumnDefinition.Properties properties = ColumnDefinition.Properties.NONE;
}
{
    <DOMAIN> name = CompoundIdentifier() [ <AS> ] type = DataType()
    ( LOOKAHEAD(1) properties = ColumnProperty(name, properties) )*
    { return new CreateDomain(s.end(this), new ColumnDefinition(s.pos(), name, type, properties)); }
}

Statement AlterTypeStatement(Span s) :
{
    final SqlIdentifier name;
    AlterType.Action action = AlterType.Action.ADD;
    final Statement statement;
    final List<SqlNode> actions = new ArrayList<SqlNode>();
    final SqlIdentifier field;
    final SqlIdentifier newName;
    boolean cascade;
    boolean more;
    final boolean ifNotExists;
    final SqlNode subject;
    SqlNode other = null;
}
{
    <TYPE> name = CompoundIdentifier()
    (
        LOOKAHEAD(2) <ADD> <VALUE> ifNotExists = IfNotExists() subject = StringLiteral()
        [
            ( <BEFORE> { action = AlterType.Action.ADD_BEFORE; } | <AFTER> { action = AlterType.Action.ADD_AFTER; } )
            other = StringLiteral()
        ]
        { return new AlterType(s.end(this), name, action, subject, other, ifNotExists); }
    |
        LOOKAHEAD(2)
        <RENAME> <VALUE> subject = StringLiteral() <TO> other = StringLiteral()
        { return new AlterType(s.end(this), name, AlterType.Action.RENAME_LABEL, subject, other, false); }
    |
        LOOKAHEAD(2) statement = NewTypeName(s, name) { return statement; }
    |
        <RENAME> <ATTRIBUTE> field = SimpleIdentifier() <TO> newName = SimpleIdentifier() cascade = CascadeOption()
        {
            actions.add(new RenameColumn(s.end(this), field, newName));
            return new AlterAttributes(s.end(this), name, new SqlNodeList(actions, s.pos()), cascade);
        }
    |
        cascade = AddAttributeAction(actions)
        ( <COMMA> more = AddAttributeAction(actions) { cascade &= more; } )*
        { return new AlterAttributes(s.end(this), name, new SqlNodeList(actions, s.pos()), cascade); }
    )
}

/** RENAME TO name or SET SCHEMA name, of a type or a domain. */
Statement NewTypeName(Span s, SqlIdentifier name) :
{
    final AlterType.Action action;
    final SqlIdentifier word;
}
{
    ( <RENAME> <TO> { action = AlterType.Action.RENAME; } | <SET> <SCHEMA> { action = AlterType.Action.SET_SCHEMA; } )
    word = SimpleIdentifier()
    { return new AlterType(s.end(this), name, action, word, null, false); }
}

/** {ADD | DROP | ALTER} ATTRIBUTE ...; returns whether it ends in CASCADE. */
boolean AddAttributeAction(List<SqlNode> actions) :
{
    final List<SqlNode> added = new ArrayList<SqlNode>();
    final SqlIdentifier name;
    final SqlDataTypeSpec type;
    final boolean ifExists;
    final boolean cascade;
}
{
    (
        <ADD> <ATTRIBUTE> AddCompositeField(added)
        { actions.add(new AddColumn(getPos(), (ColumnDefinition) added.get(0), false)); }
    |
        <DROP> <ATTRIBUTE> ifExists = IfExists() name = SimpleIdentifier()
        { actions.add(new DropColumn(getPos(), name, ifExists, false)); }
    |
        <ALTER> <ATTRIBUTE> name = SimpleIdentifier() [ <SET> <DATA> ] <TYPE> type = DataType()
        { actions.add(new SetColumnType(getPos(), name, type, null, null)); }
    )
    cascade = CascadeOption()
    { return cascade; }
}

Statement AlterDomainStatement(Span s) :
{
    final SqlIdentifier name;
    final SqlNode action;
    final SqlNode value;
    final TableConstraint constraint;
    final SqlIdentifier dropped;
    final Statement statement;
    final boolean ifExists;
    final boolean cascade;
}
{
    <DOMAIN> name = CompoundIdentifier()
    (
        LOOKAHEAD(2)
        <SET> <DEFAULT_> value = Expression(ExprContext.ACCEPT_SUB_QUERY)
        { action = new SetColumnDefault(s.end(this), name, value); }
    |
        LOOKAHEAD(2)
        <DROP> <DEFAULT_> { action = new SetColumnDefault(s.end(this), name, null); }
    |
        LOOKAHEAD(2) statement = NewTypeName(s, name) { return statement; }
    |
        action = RenameAction()
        {
            if (!(action instanceof RenameConstraint)) {
                throw ParseError.syntax(action.getParserPosition(), "a domain has no columns",
                    "write RENAME TO or RENAME CONSTRAINT");
            }
        }
    |
        LOOKAHEAD({ wordAhead("VALIDATE") && namedActionAhead() }) action = NamedAction()
    |
        <SET> <NOT> <NULL> { action = new SetColumnNotNull(s.end(this), name, true); }
    |
        LOOKAHEAD(2)
        <DROP> <NOT> <NULL> { action = new SetColumnNotNull(s.end(this), name, false); }
    |
        <ADD> constraint = NamedTableConstraint() { action = new AddConstraint(s.end(this), constraint); }
    |
        <DROP> <CONSTRAINT> ifExists = IfExists() dropped = SimpleIdentifier() cascade = CascadeOption()
        { action = new DropConstraint(s.end(this), dropped, ifExists, cascade); }
    )
    { return new AlterDomain(s.end(this), name, action); }
}

void AlterSequenceHead() :
{
}
{
    <SEQUENCE> IfExists() CompoundIdentifier()
    (
        <RESTART> | <START> | <INCREMENT> | <MINVALUE> | <MAXVALUE> | <CYCLE> | <NO> | <AS>
    |
        LOOKAHEAD({ wordAhead("CACHE") || wordAhead("OWNED") }) SimpleIdentifier()
    )
}

Statement AlterSequenceStatement(Span s) :
{
    final boolean ifExists;
    final SqlIdentifier name;
    SequenceOptions options = SequenceOptions.DEFAULT;
}
{
    <SEQUENCE> ifExists = IfExists() name = CompoundIdentifier()
    (
        options = Restart(options)
    |
        LOOKAHEAD({ sequenceOptionAhead() })
        options = SequenceOption(options)
    )+
    { return new AlterSequence(s.end(this), name, ifExists, options); }
}

Statement DropObjectStatement() :
{
    final Span s;
    final SchemaObject object;
    final boolean ifExists;
    final SqlNodeList names;
    final boolean cascade;
    final SqlIdentifier name;
    final SqlIdentifier table;
}
{
    <DROP> { s = span(); }
    [
        <POLICY>
        ifExists = IfExists()
        name = SimpleIdentifier()
        <ON> table = CompoundIdentifier()
        { return new DropPolicy(s.end(this), name, table, ifExists); }
    ]
    [
        ( <USER> | <ROLE> | LOOKAHEAD({ wordAhead("GROUP") }) <GROUP> )
        ifExists = IfExists()
        names = NameList()
        { return new DropRole(s.end(this), names, ifExists); }
    ]
    object = DroppedObject()
    [ LOOKAHEAD({ object == SchemaObject.INDEX && wordAhead("CONCURRENTLY") }) SimpleIdentifier() ]
    ifExists = IfExists()
    names = NameList()
    cascade = CascadeOption()
    { return new DropStatement(s.end(this), object, names, ifExists, cascade); }
}

SchemaObject DroppedObject() :
{
}
{
    <TABLE> { return SchemaObject.TABLE; }
|   <VIEW> { return SchemaObject.VIEW; }
|   <INDEX> { return SchemaObject.INDEX; }
|   <SCHEMA> { return SchemaObject.SCHEMA; }
|   <SEQUENCE> { return SchemaObject.SEQUENCE; }
|   <TIER> { return SchemaObject.TIER; }
|   <TYPE> { return SchemaObject.TYPE; }
|   <DOMAIN> { return SchemaObject.DOMAIN; }
|   <COLLATION> { return SchemaObject.COLLATION; }
|   <PROPERTY> <GRAPH> { return SchemaObject.PROPERTY_GRAPH; }
|   <MATERIALIZED> <VIEW> { return SchemaObject.MATERIALIZED_VIEW; }
|   <FOREIGN> <TABLE> { return SchemaObject.FOREIGN_TABLE; }
|   ( <FUNCTION> | <PROCEDURE> | <TRIGGER> )
    {
        throw ParseError.unsupported(getPos(), "DROP " + getToken(0).image.toUpperCase(Locale.ROOT)
            + " is not supported", null);
    }
}

Statement TruncateStatement() :
{
    final Span s;
    final SqlNodeList tables = new SqlNodeList(SqlParserPos.ZERO);
    SqlIdentifier table;
    boolean restart = false;
    final boolean cascade;
}
{
    <TRUNCATE> { s = span(); }
    [ <TABLE> ]
    table = TableWithHeirs() { tables.add(table); }
    ( <COMMA> table = TableWithHeirs() { tables.add(table); } )*
    [ <RESTART> <IDENTITY> { restart = true; } | <CONTINUE> <IDENTITY> ]
    cascade = CascadeOption()
    { return new TruncateTable(s.end(this), tables, restart, cascade); }
}

Statement CommentStatement() :
{
    final Span s;
    final SchemaObject object;
    final SqlIdentifier name;
    SqlIdentifier table = null;
    SqlNode text = null;
}
{
    <COMMENT> { s = span(); } <ON>
    (
        LOOKAHEAD(1)
        (
            <CONSTRAINT> { object = SchemaObject.CONSTRAINT; }
        |   <TRIGGER> { object = SchemaObject.TRIGGER; }
        |   <POLICY> { object = SchemaObject.POLICY; }
        )
        name = SimpleIdentifier() <ON> table = CompoundIdentifier()
    |
        ( object = DroppedObject() | <COLUMN> { object = SchemaObject.COLUMN; }
        | <SERVER> { object = SchemaObject.SERVER; } )
        name = CompoundIdentifier()
    )
    <IS> ( text = StringLiteral() | <NULL> )
    { return new CommentOn(s.end(this), object, name, table, text); }
}

/** After ALTER: SCHEMA name RENAME TO name. */
SqlNode RenameSchemaStatement(Span s) :
{
    final SqlIdentifier name;
    final SqlIdentifier newName;
}
{
    <SCHEMA> name = SimpleIdentifier() <RENAME> <TO> newName = SimpleIdentifier()
    { return new RenameSchema(s.end(this), name, newName); }
}
