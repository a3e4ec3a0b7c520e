<#-- CREATE and ALTER USER or ROLE, GRANT, REVOKE, policies, owners. -->

Statement RoleTail(Span s, boolean create, boolean user) :
{
    final SqlIdentifier name;
    boolean ifNotExists = false;
    final Statement setting;
    final Map<RoleClause, SqlNode> values = new EnumMap<RoleClause, SqlNode>(RoleClause.class);
    final Map<RoleOption, Boolean> options = new EnumMap<RoleOption, Boolean>(RoleOption.class);
}
{
    [
        LOOKAHEAD({ create && getToken(1).kind == IF && getToken(2).kind == NOT })
        <IF> <NOT> <EXISTS> { ifNotExists = true; }
    ]
    [
        LOOKAHEAD({ !create && getToken(1).kind == ALL })
        <ALL> { throwUnsupported("ALTER ROLE ALL", "use ALTER SYSTEM or ALTER DATABASE"); }
    ]
    name = RoleName()
    [
        LOOKAHEAD({ !create && getToken(1).kind == RENAME })
        <RENAME> { throwUnsupported("renaming a role", "create another one, and use REASSIGN OWNED"); }
    ]
    [
        LOOKAHEAD({ !create && (getToken(1).kind == SET || getToken(1).kind == RESET
            || getToken(1).kind == IN && getToken(2).kind == DATABASE) })
        setting = RoleSetting(s, name) { return setting; }
    ]
    [ <WITH> ]
    (
        LOOKAHEAD({ getToken(1).kind != EOF && getToken(1).kind != SEMICOLON })
        ( LOOKAHEAD({ roleClauseAhead(create) }) AddRoleClause(values) | AddRoleOption(options) )
    )*
    {
        return new RoleStatement(s.end(this),
            new RoleStatement.Clauses(create, user, ifNotExists, name, values, options));
    }
}

JAVACODE void throwUnsupported(String what, String hint) {
    throw ParseError.unsupported(getPos(), what + " is not supported", hint);
}

/** The name of a role. The words for the session's roles become names in lower case. */
SqlIdentifier RoleName() :
{
    final SqlIdentifier name;
}
{
    ( <CURRENT_USER> | <CURRENT_ROLE> ) { return new SqlIdentifier("current_user", getPos()); }
|
    <SESSION_USER> { return new SqlIdentifier("session_user", getPos()); }
|
    name = CompoundIdentifier() { return name; }
}

SqlNodeList RoleNames() :
{
    final List<SqlNode> list = new ArrayList<SqlNode>();
    SqlIdentifier name;
}
{
    [ <GROUP> ] name = RoleName() { list.add(name); }
    ( LOOKAHEAD(2) <COMMA> [ <GROUP> ] name = RoleName() { list.add(name); } )*
    { return new SqlNodeList(list, SqlParserPos.sum(list)); }
}

Statement RoleSetting(Span s, SqlIdentifier role) :
{
    SqlIdentifier database = null;
    final Statement change;
}
{
    [ <IN> <DATABASE> database = SimpleIdentifier() ]
    ( change = SetStatement() | change = ResetStatement() )
    {
        if (!(change instanceof ResetAll) && !(change instanceof SetParameter && !((SetParameter) change).local)) {
            throw ParseError.syntax(change.getParserPosition(), "a role has no such setting", "write SET name = value");
        }
        return new AlterRoleSetting(s.end(this), role, database,
            change instanceof SetParameter ? (SetParameter) change : null);
    }
}

void AddRoleClause(Map<RoleClause, SqlNode> values) :
{
    final RoleClause clause;
    final SqlNode value;
    final long limit;
}
{
    (
        LOOKAHEAD({ wordAhead("CONNECTION") })
        <CONNECTION> <LIMIT> limit = SignedLong()
        { clause = RoleClause.CONNECTION_LIMIT; value = SqlLiteral.createExactNumeric(Long.toString(limit), getPos()); }
    |
        <IN> ( <ROLE> | <GROUP> ) value = RoleNames() { clause = RoleClause.IN_ROLE; }
    |
        LOOKAHEAD({ wordAhead("ROLE") || wordAhead("USER") })
        ( <ROLE> | <USER> ) value = RoleNames() { clause = RoleClause.ROLE; }
    |
        LOOKAHEAD({ wordAhead("ADMIN") })
        <ADMIN> value = RoleNames() { clause = RoleClause.ADMIN; }
    |
        LOOKAHEAD({ wordAhead("VALID") })
        SimpleIdentifier() { getNextToken(); } value = StringLiteral() { clause = RoleClause.VALID_UNTIL; }
    |
        SimpleIdentifier() [ LOOKAHEAD({ wordAhead("PASSWORD") }) SimpleIdentifier() ]
        ( <NULL> { value = SqlLiteral.createNull(getPos()); } | value = StringLiteral() )
        { clause = RoleClause.PASSWORD; }
    )
    {
        if (values.put(clause, value) != null && clause != RoleClause.PASSWORD) {
            throw ParseError.syntax(getPos(), clause.words() + " appears twice", null);
        }
    }
}

/** ALTER GROUP name {ADD | DROP} USER name, ... is GRANT or REVOKE of that role. */
Statement GroupTail(Span s) :
{
    final SqlIdentifier group;
    boolean revoke = false;
    final SqlNodeList members;
}
{
    <GROUP> group = RoleName() ( <ADD> | <DROP> { revoke = true; } ) <USER> members = RoleNames()
    {
        return new GrantStatement(s.end(this), new GrantStatement.Clauses(
            revoke, false, Map.of(), null, SqlNodeList.of(group), SqlNodeList.EMPTY, members, false));
    }
}

Statement DefaultPrivilegesTail(Span s) :
{
    SqlNodeList owners = SqlNodeList.EMPTY;
    SqlNodeList schemas = SqlNodeList.EMPTY;
    final GrantStatement change;
}
{
    <DEFAULT_> <PRIVILEGES>
    ( <FOR> ( <ROLE> | <USER> ) owners = RoleNames() | <IN> <SCHEMA> schemas = NameList() )*
    change = GrantStatement(true)
    { return new AlterDefaultPrivileges(s.end(this), owners, schemas, change); }
}

GrantTarget DefaultKind() :
{
    final SqlIdentifier word;
}
{
    word = SimpleIdentifier()
    {
        switch (word.getSimple().toUpperCase(Locale.ROOT)) {
        case "TABLES": return GrantTarget.RELATION;
        case "SEQUENCES": return GrantTarget.SEQUENCE;
        case "FUNCTIONS": case "ROUTINES": return GrantTarget.FUNCTION;
        case "TYPES": return GrantTarget.TYPE;
        case "SCHEMAS": return GrantTarget.SCHEMA;
        default:
            throw ParseError.syntax(word.getParserPosition(), "\"" + word.getSimple() + "\" has no default privileges",
                "write TABLES, SEQUENCES, FUNCTIONS, TYPES or SCHEMAS");
        }
    }
}

/** GRANT and ADMIN stand for each other. */
MemberOption GrantOption() :
{
}
{
    LOOKAHEAD({ wordAhead("GRANT") || wordAhead("ADMIN") })
    ( <GRANT> | <ADMIN> ) { return MemberOption.ADMIN; }
|
    <SET> { return MemberOption.SET; }
|
    LOOKAHEAD({ wordAhead("INHERIT") })
    SimpleIdentifier() { return MemberOption.INHERIT; }
}

void AddGrantOption(Map<MemberOption, Boolean> options) :
{
    final MemberOption option;
}
{
    option = GrantOption()
    ( ( <OPTION> | <TRUE> ) { options.put(option, true); } | <FALSE> { options.put(option, false); } )
}

void AddRoleOption(Map<RoleOption, Boolean> options) :
{
    final SqlIdentifier word;
}
{
    word = SimpleIdentifier()
    {
        if (!RoleOption.add(word.getSimple(), options)) {
            throw ParseError.syntax(word.getParserPosition(),
                "\"" + word.getSimple() + "\" is no option of a role, or contradicts one before it",
                "the options are PASSWORD, CONNECTION LIMIT, VALID UNTIL, IN ROLE, ROLE, ADMIN, and with or without NO "
                    + "LOGIN, SUPERUSER, CREATEROLE, CREATEDB, INHERIT, REPLICATION and BYPASSRLS");
        }
    }
}

Statement CreateTokenStatement() :
{
    final Span s;
    SqlIdentifier name = null;
    SqlIdentifier role = null;
    SqlNodeList tables = SqlNodeList.EMPTY;
    SqlNodeList actions = SqlNodeList.EMPTY;
    final List<SqlNode> settings = new ArrayList<SqlNode>();
    final List<SqlNode> values = new ArrayList<SqlNode>();
    SqlNode rate = null;
    SqlNode lifetime = null;
}
{
    <CREATE> { s = span(); } SimpleIdentifier()
    [
        LOOKAHEAD(SimpleIdentifier(), { getToken(1).kind != SET && getToken(1).kind != FOR && getToken(1).kind != ON
            && !wordAhead("ALLOW") && !wordAhead("RATE") && !wordAhead("EXPIRES") })
        name = SimpleIdentifier()
    ]
    [ <FOR> ( <ROLE> | <USER> ) role = SimpleIdentifier() ]
    [ <ON> tables = NameList() ]
    [ LOOKAHEAD({ wordAhead("ALLOW") }) { getNextToken(); } actions = GrantItems() ]
    [ <SET> AddTokenSetting(settings, values) ( <COMMA> AddTokenSetting(settings, values) )* ]
    [ LOOKAHEAD({ wordAhead("RATE") }) SimpleIdentifier() rate = Expression(ExprContext.ACCEPT_SUB_QUERY) ]
    [ LOOKAHEAD({ wordAhead("EXPIRES") }) SimpleIdentifier() <IN> lifetime = Expression(ExprContext.ACCEPT_SUB_QUERY) ]
    {
        return new CreateToken(s.end(this), new CreateToken.Clauses(name, role, tables, actions,
            new SqlNodeList(settings, s.pos()), new SqlNodeList(values, s.pos()), rate, lifetime));
    }
}

void AddTokenSetting(List<SqlNode> settings, List<SqlNode> values) :
{
    final SqlIdentifier name;
}
{
    name = CompoundIdentifier() { settings.add(name); }
    <EQ> AddExpression(values, ExprContext.ACCEPT_SUB_QUERY)
}

/** For default privileges, it names a kind of objects. */
GrantStatement GrantStatement(boolean defaults) :
{
    final Span s;
    final boolean revoke;
    final MemberOption revoked;
    final Map<MemberOption, Boolean> options = new EnumMap<MemberOption, Boolean>(MemberOption.class);
    final SqlNodeList items;
    GrantTarget target = null;
    SqlNodeList objects = SqlNodeList.EMPTY;
    final SqlNodeList roles;
    boolean cascade = false;
}
{
    ( <GRANT> { s = span(); revoke = false; } | <REVOKE> { s = span(); revoke = true; } )
    [
        LOOKAHEAD({ revoke && getToken(2).kind == OPTION })
        revoked = GrantOption() <OPTION> <FOR> { options.put(revoked, false); }
    ]
    items = GrantItems()
    [ <LPAREN> { throwColumnPrivileges(); } ]
    (
        LOOKAHEAD({ defaults })
        <ON> target = DefaultKind()
    |
        [
            <ON> target = GrantedKind()
            ( LOOKAHEAD({ target == GrantTarget.FUNCTION }) objects = RoutineNames() | objects = NameList() )
        ]
    )
    (
        LOOKAHEAD({ !revoke })
        <TO> roles = RoleNames()
        [ <WITH> AddGrantOption(options) ( <COMMA> AddGrantOption(options) )* ]
        [ <GRANTED> <BY> RoleName() ]
    |
        <FROM> roles = RoleNames() [ <GRANTED> <BY> RoleName() ] cascade = CascadeOption()
    )
    {
        final boolean option = target != null && options.remove(MemberOption.ADMIN, !revoke);
        if (target != null && !options.isEmpty()) {
            throw ParseError.syntax(getPos(), "a privilege has no such option", "write GRANT OPTION");
        }
        return new GrantStatement(s.end(this), new GrantStatement.Clauses(
            revoke, option, options, target, items, objects, roles, cascade));
    }
}

JAVACODE void throwColumnPrivileges() {
    throw ParseError.unsupported(getPos(), "privileges on columns are not supported",
        "grant on a view of the columns");
}

SqlNodeList GrantItems() :
{
    final List<SqlNode> items = new ArrayList<SqlNode>();
}
{
    AddGrantItem(items)
    ( <COMMA> AddGrantItem(items) )*
    { return new SqlNodeList(items, SqlParserPos.sum(items)); }
}

/** A privilege or the name of a role; words that are reserved become names in lower case. */
void AddGrantItem(List<SqlNode> items) :
{
    final SqlIdentifier name;
}
{
    (
        ( <SELECT> | <REFERENCES> | <CREATE> | LOOKAHEAD({ wordAhead("TRIGGER") }) <TRIGGER>
        | LOOKAHEAD({ wordAhead("CONNECT") }) <CONNECT> )
        { name = new SqlIdentifier(getToken(0).image.toLowerCase(Locale.ROOT), getPos()); }
    |
        <ALL> { name = new SqlIdentifier("all", getPos()); } [ <PRIVILEGES> ]
    |
        name = SimpleIdentifier()
    )
    { items.add(name); }
}

GrantTarget GrantedKind() :
{
}
{
    LOOKAHEAD(2) <TABLE> { return GrantTarget.RELATION; }
|
    LOOKAHEAD(2) <SCHEMA> { return GrantTarget.SCHEMA; }
|
    LOOKAHEAD(2) <SEQUENCE> { return GrantTarget.SEQUENCE; }
|
    LOOKAHEAD({ (getToken(1).kind == TYPE || getToken(1).kind == DOMAIN)
        && !getToken(2).image.matches("(?i)to|from|[,.]") })
    ( <TYPE> | <DOMAIN> ) { return GrantTarget.TYPE; }
|
    LOOKAHEAD({ getToken(1).kind == DATABASE && !getToken(2).image.matches("(?i)to|from|[,.]") })
    <DATABASE> { return GrantTarget.DATABASE; }
|
    LOOKAHEAD(2) <FOREIGN> <SERVER> { return GrantTarget.SERVER; }
|
    LOOKAHEAD(2) <PROPERTY> <GRAPH> { return GrantTarget.GRAPH; }
|
    LOOKAHEAD(2) <ALL> <TABLES> <IN> <SCHEMA> { return GrantTarget.ALL_TABLES; }
|
    LOOKAHEAD({ getToken(1).kind == ALL && getToken(2).image.equalsIgnoreCase("SEQUENCES") })
    <ALL> SimpleIdentifier() <IN> <SCHEMA> { return GrantTarget.ALL_SEQUENCES; }
|
    LOOKAHEAD({ getToken(1).kind == ALL && getToken(2).image.equalsIgnoreCase("ROUTINES") })
    <ALL> SimpleIdentifier() <IN> <SCHEMA> { return GrantTarget.ALL_ROUTINES; }
|
    LOOKAHEAD({ getToken(1).kind == ALL && getToken(2).image.equalsIgnoreCase("FUNCTIONS") })
    <ALL> SimpleIdentifier() <IN> <SCHEMA> { return GrantTarget.ALL_FUNCTIONS; }
|
    LOOKAHEAD({ getToken(1).kind == ALL && getToken(2).image.equalsIgnoreCase("PROCEDURES") })
    <ALL> SimpleIdentifier() <IN> <SCHEMA> { return GrantTarget.ALL_PROCEDURES; }
|
    LOOKAHEAD(2) ( <FUNCTION> | <PROCEDURE> | <ROUTINE> ) { return GrantTarget.FUNCTION; }
|
    { return GrantTarget.RELATION; }
}

SqlIdentifier OwnerTo() :
{
    final SqlIdentifier word;
    final SqlIdentifier role;
}
{
    word = SimpleIdentifier()
    {
        if (!word.getSimple().equalsIgnoreCase("OWNER")) {
            throw ParseError.syntax(word.getParserPosition(), "\"" + word.getSimple() + "\" is not expected here",
                "write OWNER TO role");
        }
    }
    <TO> role = RoleName() { return role; }
}

Statement AlterOtherOwner(Span s) :
{
    final GrantTarget kind;
    final String words;
    final SqlIdentifier name;
    final SqlIdentifier role;
}
{
    (
        [ <MATERIALIZED> ] <VIEW> { kind = GrantTarget.RELATION; }
    |
        <SEQUENCE> { kind = GrantTarget.SEQUENCE; }
    |
        <SCHEMA> { kind = GrantTarget.SCHEMA; }
    )
    { words = getToken(0).image.toUpperCase(Locale.ROOT); }
    name = CompoundIdentifier()
    role = OwnerTo()
    { return new AlterOwner(s.end(this), kind, words, name, role); }
}

Statement PolicyTail(Span s, boolean create) :
{
    final SqlIdentifier name;
    final SqlIdentifier table;
    boolean restrictive = false;
    String command = "all";
    SqlNodeList roles = null;
    SqlNode using = null;
    SqlNode check = null;
    SqlIdentifier newName = null;
}
{
    name = SimpleIdentifier()
    <ON> table = CompoundIdentifier()
    [
        LOOKAHEAD({ !create && getToken(1).kind == RENAME })
        <RENAME> <TO> newName = SimpleIdentifier()
    ]
    [ LOOKAHEAD({ create && getToken(1).kind == AS }) <AS> restrictive = PolicyKind() ]
    [ LOOKAHEAD({ create && getToken(1).kind == FOR }) <FOR> command = PolicyCommand() ]
    [ <TO> roles = RoleNames() ]
    [ <USING> using = ParenthesizedCondition() ]
    [ <WITH> <CHECK> check = ParenthesizedCondition() ]
    {
        return new PolicyStatement(s.end(this), new PolicyStatement.Clauses(
            create, name, table, restrictive, command, roles, using, check, newName));
    }
}

boolean PolicyKind() :
{
    final SqlIdentifier word;
}
{
    word = SimpleIdentifier()
    {
        final String text = word.getSimple().toUpperCase(Locale.ROOT);
        if (!text.equals("PERMISSIVE") && !text.equals("RESTRICTIVE")) {
            throw ParseError.syntax(word.getParserPosition(),
                "\"" + word.getSimple() + "\" is no kind of policy", "write PERMISSIVE or RESTRICTIVE");
        }
        return text.equals("RESTRICTIVE");
    }
}

String PolicyCommand() :
{
}
{
    ( <ALL> | <SELECT> | <INSERT> | <UPDATE> | <DELETE> )
    { return getToken(0).image.toLowerCase(Locale.ROOT); }
}

/** name [(type, ...)], ... */
SqlNodeList RoutineNames() :
{
    final List<SqlNode> list = new ArrayList<SqlNode>();
    SqlIdentifier name;
}
{
    name = CompoundIdentifier() { list.add(RoutineName.of(name, parenthesesText())); }
    ( <COMMA> name = CompoundIdentifier() { list.add(RoutineName.of(name, parenthesesText())); } )*
    { return new SqlNodeList(list, SqlParserPos.sum(list)); }
}

/** Passes over the parentheses that come next, if any, and returns their text. */
JAVACODE String parenthesesText() {
    final StringBuilder text = new StringBuilder();
    int depth = 0;
    while (getToken(1).kind != EOF && (depth > 0 || text.length() == 0 && getToken(1).kind == LPAREN)) {
        final Token next = getNextToken();
        depth += next.kind == LPAREN ? 1 : next.kind == RPAREN ? -1 : 0;
        text.append(next.image).append(' ');
    }
    return text.toString();
}
