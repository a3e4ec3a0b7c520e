"""Writes one table of flat columns into a folder, in each encoding and codec of pyarrow."""
import datetime
import decimal
import random
import sys

import pyarrow as pa
import pyarrow.parquet as pq

folder, seed, rows = sys.argv[1], int(sys.argv[2]), int(sys.argv[3])
rng = random.Random(seed)


def integer(bits):
    """A number whose width is random too."""
    width = rng.randrange(bits)
    return rng.randrange(-(1 << width), 1 << width)


def text():
    return rng.choice(["", "a", "prefix-", "prefix-é-"]) + "x" * rng.randrange(12) + str(integer(9))


def exact(bits):
    return decimal.Decimal("%de-2" % integer(bits))


def column(make, kind, repeats):
    """Stretches without NULLs, with some and with only NULLs alternate."""
    pool = [make() for _ in range(repeats)]
    values = []
    while len(values) < rows:
        nulls = rng.choice([0, 0, 0.1, 0.5, 1])
        for _ in range(rng.randrange(1, rows // 5)):
            values.append(None if rng.random() < nulls else rng.choice(pool) if pool else make())
    return pa.array(values[:rows], kind)


def moment():
    return datetime.datetime(1970, 1, 1) + datetime.timedelta(microseconds=integer(52))


columns = {
    "flag": column(lambda: rng.random() < 0.9, pa.bool_(), 0),
    "small": column(lambda: integer(32), pa.int32(), 5),
    "whole": column(lambda: integer(32), pa.int32(), 0),
    "big": column(lambda: integer(64), pa.int64(), 0),
    "single": column(lambda: integer(20) / 8, pa.float32(), 300),
    "twice": column(lambda: integer(40) / 8, pa.float64(), 0),
    "price": column(lambda: exact(38), pa.decimal128(12, 2), 0),
    "wide": column(lambda: exact(90), pa.decimal128(30, 2), 0),
    "seen": column(moment, pa.timestamp("us"), 0),
    "city": column(text, pa.string(), 40),
    "note": column(text, pa.string(), 0),
    "nothing": pa.nulls(rows, pa.string()),
}
schema = [pa.field("id", pa.int64(), False)] + [pa.field(k, v.type) for k, v in columns.items()]
table = pa.table([pa.array(range(rows))] + list(columns.values()), pa.schema(schema))


def encoded(**encodings):
    chosen = {name: key for key, names in encodings.items() for name in names.split()}
    return dict(use_dictionary=False, column_encoding=chosen)


ways = {
    "plain": dict(use_dictionary=False),
    "dictionary": dict(),
    "outgrown": dict(dictionary_pagesize_limit=500),
    "delta": encoded(
        DELTA_BINARY_PACKED="id small whole big seen",
        DELTA_LENGTH_BYTE_ARRAY="city nothing",
        DELTA_BYTE_ARRAY="note price wide",
        RLE="flag",
    ),
    "split": encoded(BYTE_STREAM_SPLIT="single twice whole big price"),
}
codecs = ["snappy", "zstd", "gzip", "lz4"]
for number, (name, options) in enumerate(ways.items()):
    for version in (1, 2):
        for codec in ("none", codecs[(number + version) % len(codecs)]):
            pq.write_table(
                table,
                "%s/%s-%s-%s.parquet" % (folder, name, version, codec),
                compression=codec,
                data_page_version="%s.0" % version,
                data_page_size=rng.choice([300, 5000, 1 << 20]),
                write_batch_size=rng.choice([7, 1024]),
                row_group_size=rng.choice([rows // 3, rows]),
                **options
            )
pq.write_table(table, folder + "/spark.int96", use_deprecated_int96_timestamps=True)
pq.write_table(table.select(["id"]), folder + "/checked.crc", compression="none",
               use_dictionary=False, write_page_checksum=True)
