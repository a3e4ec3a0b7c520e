<#-- Tables: CREATE TABLE, ALTER TABLE. -->

Statement CreateTableStatement(Span s, boolean temporary) :
{
    final boolean ifNotExists;
    final SqlIdentifier name;
    SqlIdentifier type = null;
    SqlNodeList elements = SqlNodeList.EMPTY;
    final Statement partition;
    PartitionClause partitioning = null;
    TieringClause tiering = null;
    VersioningClause versioning = null;
    DistributionClause distribution = null;
    final SqlNodeList options = new SqlNodeList(s.pos());
    SqlNode query = null;
    boolean withData = true;
    CreateTable.CommitAction onCommit = CreateTable.CommitAction.PRESERVE_ROWS;
}
{
    <TABLE> ifNotExists = IfNotExists()
    name = CompoundIdentifier()
    [
        LOOKAHEAD(2)
        <PARTITION> <OF> partition = PartitionOfTail(s, name, ifNotExists, temporary)
        { return partition; }
    ]
    [ <OF> type = CompoundIdentifier() ]
    [ LOOKAHEAD(1) elements = TableElements() ]
    elements = Lineage(elements, type)
    [ LOOKAHEAD(2) partitioning = Partitioning() ]
    [ LOOKAHEAD(1) tiering = Tiering() ]
    [ LOOKAHEAD(2) <WITH> versioning = VersioningClause() ]
    ( LOOKAHEAD({ storageClauseAhead() }) StorageClause(options) )*
    [ LOOKAHEAD(2, { temporary }) onCommit = OnCommitClause() ]
    ( LOOKAHEAD({ storageClauseAhead() }) StorageClause(options) )*
    [ LOOKAHEAD({ wordAhead("DISTRIBUTED") }) distribution = Distribution() ]
    [
        <AS> ( query = ExecuteStatement() | query = QueryOnly() )
        withData = WithData()
    ]
    {
        return TableElementRules.check(new CreateTable(s.end(this),
            new CreateTable.Clauses(name, temporary, ifNotExists, elements, partitioning, tiering, versioning, options, distribution, query, withData, onCommit)));
    }
}

/** DISTRIBUTED BY [SIMILARITY] (columns) or DISTRIBUTED REPLICATED. */
DistributionClause Distribution() :
{
    final Span s;
    DistributionClause.Form form = DistributionClause.Form.HASH;
    final SqlNodeList columns;
}
{
    SimpleIdentifier() { s = span(); }
    (
        LOOKAHEAD({ wordAhead("REPLICATED") }) SimpleIdentifier()
        { return new DistributionClause(s.end(this), DistributionClause.Form.REPLICATED, SqlNodeList.EMPTY); }
    |
        <BY>
        [ LOOKAHEAD({ wordAhead("SIMILARITY") }) SimpleIdentifier() { form = DistributionClause.Form.SIMILARITY; } ]
        <LPAREN> columns = NameList() <RPAREN>
        { return new DistributionClause(s.end(this), form, columns); }
    )
}

/** What happens to a temporary table at the end of a transaction. */
CreateTable.CommitAction OnCommitClause() :
{
}
{
    <ON> <COMMIT>
    (
        LOOKAHEAD({ wordAhead("PRESERVE") }) SimpleIdentifier() <ROWS>
        { return CreateTable.CommitAction.PRESERVE_ROWS; }
    |
        <DELETE> <ROWS> { return CreateTable.CommitAction.DELETE_ROWS; }
    |
        <DROP> { return CreateTable.CommitAction.DROP; }
    )
}

/** WITH (fillfactor = 70), WITHOUT OIDS, TABLESPACE name, USING method: how PostgreSQL keeps the rows. */
void StorageClause(SqlNodeList all) :
{
    final SqlNodeList options;
}
{
    <WITH> options = OptionList() { PastTables.refuseOption(options); all.addAll(options); }
|
    <WITHOUT> SimpleIdentifier()
|
    <USING> SimpleIdentifier()
|
    SimpleIdentifier() SimpleIdentifier()
}

/** [INHERITS (parent, ...)]; returns the elements with the parents and the type, if any, before them. */
SqlNodeList Lineage(SqlNodeList elements, SqlIdentifier type) :
{
    final SqlNodeList all = new SqlNodeList(elements.getParserPosition());
    final SqlNodeList parents;
}
{
    [
        LOOKAHEAD({ wordAhead("INHERITS") }) SimpleIdentifier() <LPAREN> parents = NameList() <RPAREN>
        {
            for (SqlNode parent : parents) {
                all.add(new SetLineage(parent.getParserPosition(), SetLineage.Kind.INHERIT, (SqlIdentifier) parent));
            }
        }
    ]
    {
        if (type != null) {
            all.add(new SetLineage(type.getParserPosition(), SetLineage.Kind.OF, type));
        }
        if (all.isEmpty()) {
            return elements;
        }
        all.addAll(elements);
        return all;
    }
}

/** [NO] INHERIT parent, OF type, NOT OF. */
SqlNode LineageAction() :
{
    final SetLineage.Kind kind;
    final SqlIdentifier name;
}
{
    <NOT> <OF> { return new SetLineage(getPos(), SetLineage.Kind.NOT_OF, null); }
|
    (
        <OF> { kind = SetLineage.Kind.OF; }
    |
        LOOKAHEAD(1) <NO> SimpleIdentifier() { kind = SetLineage.Kind.NO_INHERIT; }
    |
        SimpleIdentifier() { kind = SetLineage.Kind.INHERIT; }
    )
    name = CompoundIdentifier()
    { return new SetLineage(name.getParserPosition(), kind, name); }
}

/** (column or constraint, ...); bare names only before AS query. */
SqlNodeList TableElements() :
{
    final Span s;
    final List<SqlNode> list = new ArrayList<SqlNode>();
}
{
    <LPAREN> { s = span(); }
    [ AddTableElement(list) ( <COMMA> AddTableElement(list) )* ]
    <RPAREN>
    { return new SqlNodeList(list, s.end(this)); }
}

void AddTableElement(List<SqlNode> list) :
{
    final SqlNode element;
}
{
    (
        LOOKAHEAD(2)
        element = PeriodDefinition()
    |
        element = LikeTable()
    |
        LOOKAHEAD({ getToken(2).kind == COMMA || getToken(2).kind == RPAREN })
        element = SimpleIdentifier()
    |
        LOOKAHEAD({ excludeColumnAhead() })
        element = ColumnDefinition()
    |
        element = NamedTableConstraint()
    |
        element = ColumnDefinition()
    )
    { list.add(element); }
}

/** LIKE table [{INCLUDING | EXCLUDING} what] ... */
LikeTable LikeTable() :
{
    final Span s;
    final SqlIdentifier table;
    final EnumSet<LikeTable.Part> parts = EnumSet.noneOf(LikeTable.Part.class);
    boolean including;
}
{
    <LIKE> { s = span(); } table = CompoundIdentifier()
    (
        ( <INCLUDING> { including = true; } | <EXCLUDING> { including = false; } )
        ( <ALL> | SimpleIdentifier() )
        { LikeTable.Part.choose(parts, including, getToken(0).image, getPos()); }
    )*
    { return new LikeTable(s.end(this), table, parts); }
}

TableConstraint NamedTableConstraint() :
{
    SqlIdentifier name = null;
    final TableConstraint constraint;
    final TableConstraint.Timing timing;
    final Span s = Span.of();
}
{
    [ <CONSTRAINT> { s.add(this); } name = SimpleIdentifier() ]
    constraint = TableConstraintBody(s, name)
    timing = ConstraintTiming()
    { return constraint.with(timing); }
}

/**
 * [NOT DEFERRABLE | DEFERRABLE] [INITIALLY {IMMEDIATE | DEFERRED}] [NOT VALID] [NO INHERIT]. */
TableConstraint.Timing ConstraintTiming() :
{
    boolean deferrable = false;
    boolean deferred = false;
    boolean notValid = false;
    boolean noInherit = false;
}
{
    (
        LOOKAHEAD({ wordAhead("DEFERRABLE") }) SimpleIdentifier() { deferrable = true; }
    |
        LOOKAHEAD({ getToken(1).kind == NOT && getToken(2).image.equalsIgnoreCase("DEFERRABLE") })
        <NOT> SimpleIdentifier()
    |
        LOOKAHEAD({ getToken(1).kind == NOT && getToken(2).image.equalsIgnoreCase("VALID") })
        <NOT> SimpleIdentifier() { notValid = true; }
    |
        LOOKAHEAD({ getToken(1).kind == NO && getToken(2).image.equalsIgnoreCase("INHERIT") })
        <NO> SimpleIdentifier() { noInherit = true; }
    |
        LOOKAHEAD({ wordAhead("INITIALLY") && getToken(2).image.equalsIgnoreCase("IMMEDIATE") })
        SimpleIdentifier() SimpleIdentifier()
    |
        LOOKAHEAD({ wordAhead("INITIALLY") }) SimpleIdentifier() <DEFERRED> { deferred = true; }
    )*
    { return new TableConstraint.Timing(deferrable || deferred, deferred, notValid, noInherit); }
}

TableConstraint TableConstraintBody(Span s, SqlIdentifier name) :
{
    final TableConstraint key;
    final SqlNodeList columns;
    final SqlNode condition;
    final TableConstraint.Reference reference;
}
{
    <PRIMARY> { s.add(this); } <KEY>
    key = KeyTail(s, TableConstraint.Kind.PRIMARY_KEY, name) { return key; }
|
    <UNIQUE> { s.add(this); }
    key = KeyTail(s, TableConstraint.Kind.UNIQUE, name) { return key; }
|
    LOOKAHEAD(2) <EXCLUDE> { s.add(this); }
    key = ExclusionTail(s, name) { return key; }
|
    <CHECK> { s.add(this); } condition = ParenthesizedCondition()
    { return TableConstraint.check(s.end(this), name, condition); }
|
    <FOREIGN> { s.add(this); } <KEY> columns = ParenthesizedSimpleIdentifierList()
    reference = ForeignKeyReference()
    { return TableConstraint.foreignKey(s.end(this), name, columns, reference); }
}

/** What follows PRIMARY KEY or UNIQUE in a constraint of a table. */
TableConstraint KeyTail(Span s, TableConstraint.Kind kind, SqlIdentifier name) :
{
    final SqlIdentifier index;
    final KeyOptions options;
    final TableConstraint key;
}
{
    LOOKAHEAD(1) <USING> <INDEX> index = SimpleIdentifier() {
        return TableConstraint.key(s.end(this), kind, name, SqlNodeList.EMPTY).with(KeyOptions.usingIndex(index));
    }
|
    options = NullsDistinct()
    key = KeyColumns(s, kind, name)
    IndexStorage() { return key.with(options); }
}

/** [NULLS [NOT] DISTINCT]. */
KeyOptions NullsDistinct() :
{
    KeyOptions options = KeyOptions.NONE;
}
{
    [ LOOKAHEAD(1) <NULLS> [ <NOT> { options = KeyOptions.NULLS_NOT_DISTINCT; } ] <DISTINCT> ] { return options; }
}

/** [INCLUDE (columns)] [WITH (options)] [USING INDEX TABLESPACE name]: how PostgreSQL stores the index of a constraint. */
void IndexStorage() :
{
}
{
    [ LOOKAHEAD(1) <INCLUDE> ParenthesizedSimpleIdentifierList() ]
    WithOptions()
    [ LOOKAHEAD(2) <USING> <INDEX> SimpleIdentifier() SimpleIdentifier() ]
}

/** [USING method] (element WITH operator, ...) [WHERE (condition)]. */
TableConstraint ExclusionTail(Span s, SqlIdentifier name) :
{
    SqlIdentifier method = null;
    final List<SqlNode> elements = new ArrayList<SqlNode>();
    final List<String> operators = new ArrayList<String>();
    SqlNode condition = null;
}
{
    [ <USING> method = SimpleIdentifier() ]
    <LPAREN>
    AddIndexColumn(elements) <WITH> AddOperatorSymbol(operators)
    ( <COMMA> AddIndexColumn(elements) <WITH> AddOperatorSymbol(operators) )*
    <RPAREN>
    IndexStorage()
    [ LOOKAHEAD(1) <WHERE> condition = ParenthesizedCondition() ]
    {
        return TableConstraint.exclusion(s.end(this), name, new SqlNodeList(elements, SqlParserPos.sum(elements)), condition,
            new KeyOptions(false, null, method == null ? null : method.getSimple(), operators));
    }
}

JAVACODE void AddOperatorSymbol(List<String> operators) {
    operators.add(getNextToken().image);
}

SqlNode ParenthesizedCondition() :
{
    final SqlNode e;
}
{
    <LPAREN> e = Expression(ExprContext.ACCEPT_SUB_QUERY) <RPAREN> { return e; }
}

TableConstraint.Reference ForeignKeyReference() :
{
    boolean matchFull = false;
    final List<String> setOnDelete = new ArrayList<String>();
    SqlNodeList set;
    final SqlIdentifier table;
    SqlNodeList columns = null;
    TableConstraint.ReferentialAction onDelete = TableConstraint.ReferentialAction.NO_ACTION;
    TableConstraint.ReferentialAction onUpdate = TableConstraint.ReferentialAction.NO_ACTION;
}
{
    <REFERENCES> table = CompoundIdentifier()
    [ columns = ParenthesizedSimpleIdentifierList() ]
    [ LOOKAHEAD(2) <MATCH> ( <SIMPLE> | <FULL> { matchFull = true; } ) ]
    (
        LOOKAHEAD(2) <ON> <DELETE> onDelete = ReferentialActionWords()
        [
            LOOKAHEAD({ getToken(1).kind == LPAREN && onDelete.name().startsWith("SET_") })
            set = ParenthesizedSimpleIdentifierList()
            { for (SqlNode name : set) { setOnDelete.add(((SqlIdentifier) name).getSimple()); } }
        ]
    |
        LOOKAHEAD(2)
        <ON> <UPDATE> onUpdate = ReferentialActionWords()
    )*
    { return new TableConstraint.Reference(table, columns, onDelete, onUpdate, matchFull, setOnDelete); }
}

TableConstraint.ReferentialAction ReferentialActionWords() :
{
}
{
    <NO> <ACTION> { return TableConstraint.ReferentialAction.NO_ACTION; }
|
    <RESTRICT> { return TableConstraint.ReferentialAction.RESTRICT; }
|
    <CASCADE> { return TableConstraint.ReferentialAction.CASCADE; }
|
    LOOKAHEAD(2)
    <SET> <NULL> { return TableConstraint.ReferentialAction.SET_NULL; }
|
    <SET> <DEFAULT_> { return TableConstraint.ReferentialAction.SET_DEFAULT; }
}

ColumnDefinition ColumnDefinition() :
{
    final SqlIdentifier name;
    final SqlDataTypeSpec type;
    final SqlIdentifier serial;
    ColumnDefinition.Properties properties = ColumnDefinition.Properties.NONE;
}
{
    name = SimpleIdentifier()
    (
        LOOKAHEAD({ SerialTypes.isSerial(getToken(1).image) })
        serial = SimpleIdentifier()
        { type = SerialTypes.type(serial); properties = SerialTypes.PROPERTIES; }
    |
        type = DataType()
    )
    [ LOOKAHEAD({ wordAhead("STORAGE") }) ColumnStorage() ]
    [ LOOKAHEAD({ wordAhead("COMPRESSION") }) ColumnStorage() ]
    ( LOOKAHEAD(1) properties = ColumnProperty(name, properties) )*
    { return new ColumnDefinition(Span.of(name).end(this), name, type, properties); }
}

/** STORAGE or COMPRESSION with its value. They tune PostgreSQL's storage, and have no effect here. */
void ColumnStorage() :
{
}
{
    SimpleIdentifier() ( <DEFAULT_> | SimpleIdentifier() )
}

ColumnDefinition.Properties ColumnProperty(SqlIdentifier column, ColumnDefinition.Properties properties) :
{
    SqlNode e;
    SqlIdentifier name = null;
    final TableConstraint constraint;
    final TableConstraint.Timing timing;
    final Span s;
}
{
    <NULL> { return properties; }
|
    <NOT> <NULL> { return properties.withNotNull(); }
|
    <DEFAULT_> e = Expression(ExprContext.ACCEPT_SUB_QUERY) { return properties.withDefault(e); }
|
    properties = GeneratedProperty(properties) { return properties; }
|
    <COLLATE> name = CollationName() { return properties.withCollation(name); }
|
    { s = Span.of(); }
    [ <CONSTRAINT> { s.add(this); } name = SimpleIdentifier() ]
    (
        <NOT> <NULL> { return properties.withNotNull(); }
    |
        constraint = ColumnConstraint(s, name, column)
        timing = ConstraintTiming()
        { return properties.withConstraint(constraint.with(timing)); }
    )
}

ColumnDefinition.Properties GeneratedProperty(ColumnDefinition.Properties properties) :
{
    final boolean always;
    SqlNode e;
    SequenceOptions options = SequenceOptions.DEFAULT;
}
{
    <GENERATED>
    { TableElementRules.requireNotGenerated(properties, getPos()); }
    ( <ALWAYS> { always = true; } | <BY> <DEFAULT_> { always = false; } )
    <AS>
    (
        <IDENTITY>
        [ <LPAREN> options = SequenceOptionList() <RPAREN> ]
        { return properties.withIdentity(new IdentityColumn(always, options)); }
    |
        e = RowTimeWords() { return properties.withGeneration(e); }
    |
        e = ParenthesizedCondition()
        [ LOOKAHEAD({ wordAhead("STORED") || wordAhead("VIRTUAL") }) SimpleIdentifier() ]
        { return properties.withGeneration(e); }
    )
}

TableConstraint ColumnConstraint(Span s, SqlIdentifier name, SqlIdentifier column) :
{
    final SqlNode condition;
    final TableConstraint.Reference reference;
    final KeyOptions options;
    final SqlNodeList columns = new SqlNodeList(Collections.singletonList(column), column.getParserPosition());
}
{
    <PRIMARY> { s.add(this); } <KEY>
    { return TableConstraint.key(s.end(this), TableConstraint.Kind.PRIMARY_KEY, name, columns); }
|
    <UNIQUE> { s.add(this); } options = NullsDistinct()
    { return TableConstraint.key(s.end(this), TableConstraint.Kind.UNIQUE, name, columns).with(options); }
|
    <CHECK> { s.add(this); } condition = ParenthesizedCondition()
    { return TableConstraint.check(s.end(this), name, condition); }
|
    { s.add(this); } reference = ForeignKeyReference()
    { return TableConstraint.foreignKey(s.end(this), name, columns, reference); }
}

SequenceOptions SequenceOptionList() :
{
    SequenceOptions options = SequenceOptions.DEFAULT;
}
{
    (
        LOOKAHEAD({ sequenceOptionAhead() })
        options = SequenceOption(options)
    )*
    { return options; }
}

SequenceOptions SequenceOption(SequenceOptions options) :
{
    final long value;
    final SqlDataTypeSpec type;
    final SqlIdentifier owner;
}
{
    <START> [ <WITH> ] value = SignedLong() { return options.with(SequenceOptions.Option.START, value); }
|
    <INCREMENT> [ <BY> ] value = SignedLong()
    {
        if (value == 0) {
            throw ParseError.syntax(getPos(), "a sequence cannot have the increment 0",
                "use a positive or negative number");
        }
        return options.with(SequenceOptions.Option.INCREMENT, value);
    }
|
    <MINVALUE> value = SignedLong() { return options.with(SequenceOptions.Option.MINIMUM, value); }
|
    <MAXVALUE> value = SignedLong() { return options.with(SequenceOptions.Option.MAXIMUM, value); }
|
    <CYCLE> { return options.with(SequenceOptions.Option.CYCLE, 1L); }
|
    LOOKAHEAD(2)
    <NO> <MINVALUE> { return options.with(SequenceOptions.Option.MINIMUM, null); }
|
    LOOKAHEAD(2)
    <NO> <MAXVALUE> { return options.with(SequenceOptions.Option.MAXIMUM, null); }
|
    <NO> <CYCLE> { return options.with(SequenceOptions.Option.CYCLE, null); }
|
    <AS> type = DataType() { return options.withType(sequenceType(type)); }
|
    LOOKAHEAD({ wordAhead("OWNED") })
    SimpleIdentifier() <BY>
    (
        <NONE> { return options.withOwner(Collections.<String>emptyList()); }
    |
        owner = CompoundIdentifier() { return options.withOwner(owner.names); }
    )
|
    LOOKAHEAD({ wordAhead("CACHE") })
    SimpleIdentifier() value = SignedLong() { return options.with(SequenceOptions.Option.CACHE, value); }
|
    LOOKAHEAD({ wordAhead("SEQUENCE") })
    <SEQUENCE> SimpleIdentifier() owner = CompoundIdentifier() { return options.withName(owner.names); }
}

/** RESTART [[WITH] n]. */
SequenceOptions Restart(SequenceOptions options) :
{
    Long value = null;
}
{
    <RESTART> [ LOOKAHEAD({ getToken(1).kind == WITH || numberAhead() }) [ <WITH> ] value = SignedLong() ]
    { return options.with(SequenceOptions.Option.RESTART, value); }
}

/** ADD GENERATED ..., SET GENERATED ..., SET option, RESTART, DROP IDENTITY: of a column. */
SqlNode IdentityAction(Span s, SqlIdentifier column) :
{
    SequenceOptions options = SequenceOptions.DEFAULT;
    AlterIdentity.Generated generated = AlterIdentity.Generated.UNCHANGED;
    final boolean ifExists;
}
{
    <ADD> <GENERATED> generated = GeneratedWhen() <AS> <IDENTITY>
    [ <LPAREN> options = SequenceOptionList() <RPAREN> ]
    { return new AlterIdentity(s.end(this), column, AlterIdentity.Action.ADD, generated, options); }
|
    <DROP> <IDENTITY> ifExists = IfExists()
    {
        return new AlterIdentity(s.end(this), column,
            ifExists ? AlterIdentity.Action.DROP_IF_EXISTS : AlterIdentity.Action.DROP, generated, options);
    }
|
    (
        options = Restart(options)
    |
        LOOKAHEAD(2)
        <SET> <GENERATED> generated = GeneratedWhen()
    |
        <SET> options = SequenceOption(options)
    )+
    { return new AlterIdentity(s.end(this), column, AlterIdentity.Action.CHANGE, generated, options); }
}

AlterIdentity.Generated GeneratedWhen() :
{
}
{
    <ALWAYS> { return AlterIdentity.Generated.ALWAYS; }
|
    <BY> <DEFAULT_> { return AlterIdentity.Generated.BY_DEFAULT; }
}

Statement AlterTableStatement(Span s) :
{
    final boolean ifExists;
    final SqlIdentifier table;
    final List<SqlNode> actions = new ArrayList<SqlNode>();
    SqlNode action;
    final SqlIdentifier role;
    final Statement partition;
}
{
    <TABLE> ifExists = IfExists()
    table = TableWithHeirs()
    [
        LOOKAHEAD({ wordAhead("OWNER") })
        role = OwnerTo()
        { return new AlterOwner(s.end(this), GrantTarget.RELATION, "TABLE", table, role); }
    ]
    [
        LOOKAHEAD({ wordAhead("ATTACH") || wordAhead("DETACH") })
        partition = AttachmentTail(s, table)
        { return partition; }
    ]
    action = AlterTableAction() { actions.add(action); }
    ( <COMMA> action = AlterTableAction() { actions.add(action); } )*
    { return new AlterTable(s.end(this), table, ifExists, new SqlNodeList(actions, SqlParserPos.sum(actions))); }
}

SqlNode AlterTableAction() :
{
    final SqlNode action;
}
{
    (
        LOOKAHEAD({ namedActionAhead() })
        action = NamedAction()
    |
        LOOKAHEAD({ wordAhead("REPLICA") }) action = ReplicaIdentityAction()
    |
        LOOKAHEAD({ lineageActionAhead() }) action = LineageAction()
    |
        LOOKAHEAD({ (getToken(1).kind == SET || getToken(1).kind == RESET) && getToken(2).kind == LPAREN })
        action = ViewOptionsAction()
    |
        action = AddAction()
    |
        action = DropAction()
    |
        action = RenameAction()
    |
        action = AlterColumnAction()
    |
        action = SetTierAction()
    |
        LOOKAHEAD({ wordAhead("ENABLE") || wordAhead("DISABLE") || wordAhead("FORCE") || getToken(1).kind == NO })
        action = RowSecurityAction()
    )
    { return action; }
}

SqlNode ReplicaIdentityAction() :
{
    final Span s;
    final String identity;
    SqlIdentifier index = null;
}
{
    SimpleIdentifier() { s = span(); } <IDENTITY>
    (
        <DEFAULT_> { identity = "DEFAULT"; }
    |
        <FULL> { identity = "FULL"; }
    |
        <USING> <INDEX> index = SimpleIdentifier() { identity = "INDEX"; }
    |
        <NOTHING> { identity = "NOTHING"; }
    )
    { return new SetReplicaIdentity(s.end(this), identity, index); }
}

SqlNode AddAction() :
{
    final SqlIdentifier required;
    final Span s;
    final boolean ifNotExists;
    final TableConstraint constraint;
    final ColumnDefinition column;
    final SqlNode policy;
    final PeriodDefinition period;
    final VersioningClause versioning;
}
{
    <ADD> { s = span(); }
    (
        LOOKAHEAD(2)
        policy = TierPolicyDefinition(s) { return policy; }
    |
        LOOKAHEAD(2)
        versioning = VersioningClause()
        { return new AlterVersioning(s.end(this), AlterVersioning.Action.ADD, versioning); }
    |
        LOOKAHEAD(2)
        period = PeriodDefinition() { return new AddPeriod(s.end(this), period); }
    |
        LOOKAHEAD({ excludeColumnAhead() })
        column = ColumnDefinition() { return new AddColumn(s.end(this), column, false); }
    |
        LOOKAHEAD([ <CONSTRAINT> SimpleIdentifier() ] <NOT>)
        [ <CONSTRAINT> SimpleIdentifier() ] <NOT> <NULL> required = SimpleIdentifier()
        { return new SetColumnNotNull(s.end(this), required, true); }
    |
        constraint = NamedTableConstraint() { return new AddConstraint(s.end(this), constraint); }
    |
        [ <COLUMN> ] ifNotExists = IfNotExists()
        column = ColumnDefinition()
        { return new AddColumn(s.end(this), column, ifNotExists); }
    )
}

SqlNode TierPolicyDefinition(Span s) :
{
    final SqlIdentifier name;
    final SqlIdentifier tier;
    final SqlNode after;
    boolean ofNoAccess = false;
    SqlNode where = null;
}
{
    <TIER> <POLICY> name = SimpleIdentifier()
    <MOVE> <TO> tier = SimpleIdentifier()
    <AFTER> after = Interval()
    [
        <OF> <NO>
        (
            LOOKAHEAD({ wordAhead("ACCESS") })
            SimpleIdentifier() { ofNoAccess = true; }
        |
            UnusedExtension()
        )
    ]
    [ where = Where() ]
    { return new AddTierPolicy(s.end(this), name, tier, after, ofNoAccess, where); }
}

SqlNode DropAction() :
{
    final Span s;
    final boolean ifExists;
    final boolean cascade;
    final SqlIdentifier name;
    final VersioningClause versioning;
}
{
    <DROP> { s = span(); }
    (
        LOOKAHEAD(2)
        versioning = VersioningClause()
        { return new AlterVersioning(s.end(this), AlterVersioning.Action.DROP, versioning); }
    |
        LOOKAHEAD(2)
        <TIER> <POLICY> ifExists = IfExists() name = SimpleIdentifier()
        { return new DropTierPolicy(s.end(this), name, ifExists); }
    |
        <CONSTRAINT> ifExists = IfExists() name = SimpleIdentifier() cascade = CascadeOption()
        { return new DropConstraint(s.end(this), name, ifExists, cascade); }
    |
        [ <COLUMN> ] ifExists = IfExists() name = SimpleIdentifier() cascade = CascadeOption()
        { return new DropColumn(s.end(this), name, ifExists, cascade); }
    )
}

SqlNode RenameAction() :
{
    final Span s;
    final SqlIdentifier name;
    final SqlIdentifier newName;
}
{
    <RENAME> { s = span(); }
    (
        <TO> newName = SimpleIdentifier() { return new RenameTable(s.end(this), newName); }
    |
        <CONSTRAINT> name = SimpleIdentifier() <TO> newName = SimpleIdentifier()
        { return new RenameConstraint(s.end(this), name, newName); }
    |
        [ <COLUMN> ] name = SimpleIdentifier() <TO> newName = SimpleIdentifier()
        { return new RenameColumn(s.end(this), name, newName); }
    )
}

SqlNode AlterColumnAction() :
{
    final Span s;
    final SqlIdentifier name;
    final SqlNode value;
    final SqlDataTypeSpec type;
    SqlNode using = null;
    final boolean ifExists;
    SqlIdentifier collation = null;
}
{
    <ALTER> { s = span(); } [ <COLUMN> ] name = SimpleIdentifier()
    (
        LOOKAHEAD(2)
        <SET> <DEFAULT_> value = Expression(ExprContext.ACCEPT_SUB_QUERY)
        { return new SetColumnDefault(s.end(this), name, value); }
    |
        LOOKAHEAD(2)
        <DROP> <DEFAULT_> { return new SetColumnDefault(s.end(this), name, null); }
    |
        LOOKAHEAD(2)
        <SET> <NOT> <NULL> { return new SetColumnNotNull(s.end(this), name, true); }
    |
        LOOKAHEAD(2)
        <DROP> <NOT> <NULL> { return new SetColumnNotNull(s.end(this), name, false); }
    |
        LOOKAHEAD({ getToken(1).kind == DROP && getToken(2).image.equalsIgnoreCase("EXPRESSION") })
        <DROP> SimpleIdentifier() ifExists = IfExists()
        {
            return new NamedAction(s.end(this),
                ifExists ? NamedAction.Kind.DROP_EXPRESSION_IF_EXISTS : NamedAction.Kind.DROP_EXPRESSION, name);
        }
    |
        LOOKAHEAD({ identityActionAhead() })
        value = IdentityAction(s, name) { return value; }
    |
        [ <SET> <DATA> ] <TYPE> type = DataType()
        [ <COLLATE> collation = CollationName() ]
        [ <USING> using = Expression(ExprContext.ACCEPT_SUB_QUERY) ]
        { return new SetColumnType(s.end(this), name, type, collation, using); }
    )
}

SqlNode SetTierAction() :
{
    final Span s;
    final SqlIdentifier tier;
    final TieringClause tiering;
    final VersioningClause versioning;
    final DistributionClause distribution;
    SqlNode where = null;
}
{
    <SET> { s = span(); }
    (
        LOOKAHEAD({ wordAhead("DISTRIBUTED") })
        distribution = Distribution() { return new SetDistribution(s.end(this), distribution); }
    |
        versioning = VersioningClause()
        { return new AlterVersioning(s.end(this), AlterVersioning.Action.SET, versioning); }
    |
        LOOKAHEAD(2)
        <TIERING> <NONE> { return new SetTiering(s.end(this), null); }
    |
        tiering = Tiering() { return new SetTiering(s.end(this), tiering); }
    |
        <TIER> tier = SimpleIdentifier()
        [ where = Where() ]
        { return new SetTier(s.end(this), tier, where); }
    )
}

SqlNode RowSecurityAction() :
{
    final Span s;
    boolean on = true;
    final SqlIdentifier word;
}
{
    { s = Span.of(); }
    [ LOOKAHEAD(1) <NO> { s.add(this); on = false; } ]
    word = SimpleIdentifier() { s.add(this); }
    <ROW> <LEVEL> <SECURITY>
    {
        final String text = word.getSimple().toUpperCase(Locale.ROOT);
        if (text.equals("FORCE")) {
            return new SetRowSecurity(s.end(this), true, on);
        }
        if (!on || !(text.equals("ENABLE") || text.equals("DISABLE"))) {
            throw ParseError.syntax(word.getParserPosition(),
                "\"" + word.getSimple() + "\" does not go before ROW LEVEL SECURITY",
                "write ENABLE, DISABLE, FORCE or NO FORCE ROW LEVEL SECURITY");
        }
        return new SetRowSecurity(s.end(this), false, text.equals("ENABLE"));
    }
}

/** SET SCHEMA, VALIDATE CONSTRAINT, ALTER CONSTRAINT, ENABLE TRIGGER, DISABLE TRIGGER. */
SqlNode NamedAction() :
{
    final Span s = Span.of();
    NamedAction.Kind kind;
    final SqlIdentifier name;
    final TableConstraint.Timing timing;
}
{
    (
        <SET> { s.add(this); kind = NamedAction.Kind.SET_SCHEMA; } <SCHEMA> name = SimpleIdentifier()
    |
        <ALTER> { s.add(this); } <CONSTRAINT> name = SimpleIdentifier() timing = ConstraintTiming() {
            if (timing.notValid() || timing.noInherit()) {
                throw ParseError.unsupported(getPos(), "ALTER CONSTRAINT only changes when a foreign key is checked", null);
            }
            kind = timing.deferred() ? NamedAction.Kind.DEFERRED
                : timing.deferrable() ? NamedAction.Kind.DEFERRABLE : NamedAction.Kind.NOT_DEFERRABLE;
        }
    |
        SimpleIdentifier() {
            s.add(this);
            kind = getToken(0).image.equalsIgnoreCase("ENABLE")
                ? NamedAction.Kind.ENABLE_TRIGGER : NamedAction.Kind.DISABLE_TRIGGER;
        }
        (
            <CONSTRAINT> { kind = NamedAction.Kind.VALIDATE; } name = SimpleIdentifier()
        |
            LOOKAHEAD({ getToken(1).kind != TRIGGER })
            SimpleIdentifier() {
                kind = getToken(0).image.equalsIgnoreCase("ALWAYS")
                    ? NamedAction.Kind.ENABLE_ALWAYS : NamedAction.Kind.ENABLE_REPLICA;
            }
            <TRIGGER> name = SimpleIdentifier()
        |
            <TRIGGER>
            (
                ( <USER> | <ALL> ) {
                    name = new SqlIdentifier(getToken(0).kind == ALL ? "all" : "user", getPos());
                }
            |
                name = SimpleIdentifier()
            )
        )
    )
    { return new NamedAction(s.end(this), kind, name); }
}

/** {VIEW | MATERIALIZED VIEW | INDEX | SEQUENCE} [IF EXISTS] name, and one action. */
Statement AlterRelationStatement(Span s) :
{
    final SchemaObject object;
    final boolean ifExists;
    final SqlIdentifier name;
    final SqlNode action;
}
{
    object = RenamedRelation() ifExists = IfExists() name = CompoundIdentifier()
    (
        LOOKAHEAD({ getToken(2).kind == LPAREN }) action = ViewOptionsAction()
    |
        LOOKAHEAD(<SET> <TIERING>) action = SetTierAction()
    |
        action = AddAction()
    |
        action = RenameAction()
    |
        action = NamedAction()
    )
    { return new AlterTable(s.end(this), object, name, ifExists, SqlNodeList.of(action)); }
}

SchemaObject RenamedRelation() :
{
}
{
    <VIEW> { return SchemaObject.VIEW; }
|   <MATERIALIZED> <VIEW> { return SchemaObject.MATERIALIZED_VIEW; }
|   <INDEX> { return SchemaObject.INDEX; }
|   <SEQUENCE> { return SchemaObject.SEQUENCE; }
}
