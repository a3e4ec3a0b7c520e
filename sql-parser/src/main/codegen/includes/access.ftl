<#-- CREATE and ALTER USER or ROLE, GRANT, REVOKE, policies, owners. -->

Statement RoleTail(Span s, boolean create, boolean user) :
{
    final SqlIdentifier name;
    boolean ifNotExists = false;
    SqlNode password = null;
    final Map<RoleOption, Boolean> options = new EnumMap<RoleOption, Boolean>(RoleOption.class);
}
{
    [ LOOKAHEAD({ create && getToken(1).kind == IF && getToken(2).kind == NOT })
        <IF> <NOT> <EXISTS> { ifNotExists = true; } ]
    name = SimpleIdentifier()
    [ <WITH> ]
    (
        LOOKAHEAD({ wordAhead("PASSWORD") })
        SimpleIdentifier() password = StringLiteral()
    |
        AddRoleOption(options)
    )*
    {
        return new RoleStatement(s.end(this),
            new RoleStatement.Clauses(create, user, ifNotExists, name, password, options));
    }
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
                "the options are PASSWORD 'text', [NO]LOGIN, [NO]SUPERUSER, [NO]CREATEROLE");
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

Statement GrantStatement() :
{
    final Span s;
    final boolean revoke;
    boolean optionOnly = false;
    final SqlNodeList items;
    GrantTarget target = null;
    SqlNodeList objects = SqlNodeList.EMPTY;
    final SqlNodeList roles;
    boolean withOption = false;
    boolean cascade = false;
}
{
    ( <GRANT> { s = span(); revoke = false; } | <REVOKE> { s = span(); revoke = true; } )
    [ LOOKAHEAD({ revoke && (getToken(1).kind == GRANT || wordAhead("ADMIN")) && getToken(2).kind == OPTION })
        ( <GRANT> | <ADMIN> ) <OPTION> <FOR> { optionOnly = true; } ]
    items = GrantItems()
    [ <LPAREN> { throwColumnPrivileges(); } ]
    [ <ON> target = GrantedKind() 
        (
            LOOKAHEAD({ target == GrantTarget.FUNCTION })
            objects = RoutineNames()
        |
            objects = NameList()
        )
    ]
    (
        LOOKAHEAD({ !revoke }) <TO> roles = NameList()
        [ <WITH> ( <GRANT> | <ADMIN> ) <OPTION> { withOption = true; } ]
    |
        <FROM> roles = NameList() cascade = CascadeOption()
    )
    {
        return new GrantStatement(s.end(this),
            new GrantStatement.Clauses(
                revoke, optionOnly || withOption, target, items, objects, roles, cascade));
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
        ( <SELECT> | <REFERENCES> | <CREATE> )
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
    LOOKAHEAD(2) <FOREIGN> <SERVER> { return GrantTarget.SERVER; }
|
    LOOKAHEAD(2) <PROPERTY> <GRAPH> { return GrantTarget.GRAPH; }
|
    LOOKAHEAD(2) <ALL> <TABLES> <IN> <SCHEMA> { return GrantTarget.ALL_TABLES; }
|
    LOOKAHEAD({ getToken(1).kind == ALL && getToken(2).image.equalsIgnoreCase("SEQUENCES") })
    <ALL> SimpleIdentifier() <IN> <SCHEMA> { return GrantTarget.ALL_SEQUENCES; }
|
    LOOKAHEAD({ getToken(1).kind == ALL && getToken(2).image.matches("(?i)functions|routines") })
    <ALL> SimpleIdentifier() <IN> <SCHEMA> { return GrantTarget.ALL_FUNCTIONS; }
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
    <TO> role = SimpleIdentifier() { return role; }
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
    [ <TO> roles = NameList() ]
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
