"""Writes random nested Parquet files with pyarrow, and judges another program's reading of files.

  write FOLDER SEED COUNT   writes FOLDER/0.parquet and so on
  spark FOLDER              writes FOLDER/spark.parquet, with two INT96 columns of one name
  judge FOLDER              compares each NAME.parquet with the JSON lines in NAME.json
"""
import datetime, decimal, json, math, pathlib, random, re, struct, sys, uuid
import pyarrow as pa, pyarrow.parquet as pq

T = pa.types
NANOS = {"s": 10**9, "ms": 10**6, "us": 10**3, "ns": 1}
KEYS = [pa.string(), pa.binary(), pa.int16(), pa.uint32(), pa.uint64(), pa.date32(), pa.bool_(),
        pa.decimal128(9, 2), pa.timestamp("ms")]
LEAVES = KEYS + [pa.int8(), pa.uint8(), pa.uint16(), pa.int32(), pa.int64(), pa.float32(),
                 pa.float64(), pa.large_string(), pa.binary(3), pa.decimal128(18, 0),
                 pa.decimal128(38, 10), pa.time32("ms"), pa.time64("us"), pa.time64("ns"),
                 pa.timestamp("us", "UTC"), pa.timestamp("us"), pa.timestamp("ns")]
NAMES = ["id", "name", "key", "value", "list", "element", "array", "a.b", "é"]


def random_fields(depth):
    return [pa.field(name, random_type(depth), nullable=random.random() < 0.8)
            for name in random.sample(NAMES, random.randint(1, 3))]


def random_type(depth):
    kind = random.randrange(4) if depth else 0
    if kind == 0:
        return random.choice(LEAVES)
    if kind == 1:
        return pa.list_(random_fields(depth - 1)[0].with_name("item"))
    if kind == 2:
        return pa.map_(random.choice(KEYS), random_type(depth - 1))
    return pa.struct(random_fields(depth - 1))


def between(low, high):
    return random.choice([low, high, max(low, -1), 0, random.randint(low, high)])


def random_value(t, nullable=True):
    if nullable and random.random() < 0.2:
        return None
    size = random.randrange(4)
    if T.is_map(t):
        keys = dict.fromkeys(random_value(t.key_type, False) for _ in range(size))
        return [(key, random_value(t.item_type)) for key in keys]
    if T.is_list(t):
        return [random_value(t.value_type, t.value_field.nullable) for _ in range(size)]
    if T.is_struct(t):
        return {field.name: random_value(field.type, field.nullable) for field in t}
    if T.is_boolean(t):
        return size < 2
    if T.is_signed_integer(t):
        return between(-2 ** (t.bit_width - 1), 2 ** (t.bit_width - 1) - 1)
    if T.is_integer(t):
        return between(0, 2**t.bit_width - 1)
    if T.is_floating(t):
        return random.choice([math.nan, -math.inf, 0.1, 1e30, random.gauss(0, 1e-5)])
    if T.is_decimal(t):
        return decimal.Decimal(f"{between(1 - 10**t.precision, 10**t.precision - 1)}e-{t.scale}")
    if T.is_date(t):
        return between(-719_162, 2_932_896)
    if T.is_time(t):
        return between(0, 86_400 * 10**9 // NANOS[t.unit] - 1)
    if T.is_timestamp(t):
        return between(-9 * 10**18 // NANOS[t.unit], 9 * 10**18 // NANOS[t.unit])
    if T.is_fixed_size_binary(t):
        return random.randbytes(t.byte_width)
    return random.randbytes(size) if T.is_binary(t) else "".join(random.choices('a1"\\\né😀{,', k=size))


def write(folder, seed, count):
    random.seed(seed)
    for number in range(count):
        schema = pa.schema([pa.field("nested", pa.list_(random_type(3)))] + random_fields(4))
        rows = [{field.name: random_value(field.type, field.nullable) for field in schema}
                for _ in range(random.choice([0, 1, 7, 30, 30, 120]))]
        pq.write_table(
            pa.Table.from_pylist(rows, schema), folder / f"{number}.parquet",
            compression=random.choice(["none", "snappy", "gzip", "zstd", "lz4"]),
            data_page_version=random.choice(["1.0", "2.0"]), use_dictionary=random.random() < 0.5,
            row_group_size=random.choice([11, 1000]), data_page_size=random.choice([64, 2**20]),
            write_batch_size=random.choice([5, 1024]), write_page_index=random.random() < 0.5,
            use_compliant_nested_type=random.random() < 0.7, store_schema=False,
            store_decimal_as_integer=random.random() < 0.5,
            use_deprecated_int96_timestamps=random.random() < 0.15)


def spark(folder):
    hours = [datetime.datetime(2024, 11, 3, hour, 30) for hour in (5, 6)]
    table = pa.table([hours, hours[::-1]], ["t", "t"])
    pq.write_table(table, folder / "spark.parquet", use_deprecated_int96_timestamps=True)


def nanos(text):
    """The nanoseconds of a date, time or timestamp in UTC since the epoch."""
    day, clock, fraction = re.fullmatch(
        r"(\d{4}-\d\d-\d\d)?[ T]?(\d\d:\d\d:\d\d)?\.?(\d*)(?:Z|\+00|\+00:00)?", text).groups()
    days = (datetime.date.fromisoformat(day) - datetime.date(1970, 1, 1)).days if day else 0
    seconds = sum(int(part) * 60 ** (2 - i) for i, part in enumerate((clock or "0").split(":")))
    return (days * 86_400 + seconds) * 10**9 + int(fraction.ljust(9, "0"))


class Members(list):
    """A JSON object, as pairs in their order."""


def parse(text):
    return json.loads(text, object_pairs_hook=Members, parse_float=decimal.Decimal)


def same_key(key, text):
    t = key.type
    quoted = not (T.is_integer(t) or T.is_boolean(t) or T.is_decimal(t) or T.is_nested(t))
    return same(key, text if quoted else parse(text))


def same(theirs, ours):
    """Whether a JSON value is a pyarrow scalar, in the forms that the manual gives."""
    t = theirs.type
    if not theirs.is_valid or ours is None:
        return not theirs.is_valid and ours is None
    if isinstance(t, pa.UuidType):
        return theirs.as_py() == uuid.UUID(ours)
    if isinstance(t, pa.JsonType):
        return ours in (theirs.as_py(), parse(theirs.as_py()))
    if isinstance(t, pa.BaseExtensionType) or T.is_dictionary(t):
        return same(theirs.value, ours)
    if T.is_map(t):
        return type(ours) is Members and len(ours) == len(theirs) and all(
            same_key(entry[0], key) and same(entry[1], value)
            for entry, (key, value) in zip(theirs.values, ours))
    if T.is_struct(t):
        return type(ours) is Members and [name for name, _ in ours] == t.names and all(
            same(theirs[i], value) for i, (_, value) in enumerate(ours))
    if T.is_nested(t):
        return type(ours) is list and len(ours) == len(theirs) and all(map(same, theirs.values, ours))
    if T.is_date(t):
        return nanos(ours) == theirs.value * 86_400 * 10**9
    if T.is_time(t) or T.is_timestamp(t):
        exact = theirs.value * NANOS[t.unit]
        return nanos(ours) in (exact, exact - exact % 1000)  # SQL's types have microseconds.
    value = theirs.as_py()
    if T.is_floating(t):
        if not math.isfinite(value):
            return ours == json.dumps(value)
        width = "d" if T.is_float64(t) else "f"
        return type(ours) is not str and struct.unpack(width, struct.pack(width, ours))[0] == value
    if isinstance(value, bytes):
        return ours == "\\x" + value.hex()
    return ours == value and isinstance(ours, bool) == isinstance(value, bool)


def difference(table, lines):
    """The first difference between a table and JSON lines, or None."""
    rows = [parse(line) for line in lines.read_text(encoding="utf-8").split("\n") if line]
    if len(rows) != table.num_rows or any(len(row) != table.num_columns for row in rows):
        return f"{len(rows)} rows for {table.num_rows}, or other columns"
    for i, column in enumerate(table.columns):
        for number, theirs in enumerate(column):
            if not same(theirs, rows[number][i][1]):
                return f"row {number} of {column.type}: {rows[number][i]!r:.300} for {theirs!r:.300}"
    return None


def judge(folder):
    equal = 0
    for file in sorted(folder.glob("*.parquet")):
        try:
            table = pq.ParquetFile(file).read()
        except (OSError, pa.ArrowInvalid):  # It fails on a few files. NUMBER.v1 is DuckDB's reading.
            table = pq.ParquetFile(folder / (re.match(r"\d+", file.name)[0] + ".v1")).read()
        found = difference(table, file.with_suffix(".json"))
        equal += found is None
        if found:
            print(file.name, found)
    print(equal, "files are equal")


if __name__ == "__main__":
    {"write": write, "spark": spark, "judge": judge}[sys.argv[1]](
        pathlib.Path(sys.argv[2]), *map(int, sys.argv[3:]))
