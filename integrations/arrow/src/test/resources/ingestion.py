"""Writes Arrow streams with pyarrow into the folder of the argument, one for each table."""
import decimal, sys
import pyarrow as pa


def write(table, arrays, **options):
    batches = [pa.record_batch([array], ["x"]) for array in arrays]
    options = pa.ipc.IpcWriteOptions(**options)
    with pa.ipc.new_stream(f"{sys.argv[1]}/{table}", batches[0].schema, options=options) as writer:
        for batch in batches:
            writer.write_batch(batch)


def coded(words):
    return pa.DictionaryArray.from_arrays(pa.array([0, 1], pa.int8()), list(words))


write("delta", [coded("ab"), coded("abcd")], emit_dictionary_deltas=True)
write("replaced", [coded("ab"), coded("cd")])
for codec in ["lz4", "zstd"]:
    write(codec, [pa.array(range(50_000))] * 2, compression=codec)
for unit, per_second in [("s", 1), ("ms", 10**3), ("us", 10**6)]:
    write("span_" + unit, [pa.array([146_400 * 86_400 * per_second], pa.duration(unit))])
write("endless", [pa.array([2**62], pa.duration("s"))])
write("narrow", [pa.array([decimal.Decimal("1.5")], pa.decimal64(9, 2))])
write("narrow_list", [pa.array([[decimal.Decimal("1.5")]], pa.list_(pa.decimal32(5, 2)))])
write("broken_text", [pa.array([b"\xff"]).view(pa.string())])
write("huge", [pa.array(["a"]), pa.array(["a" * 3_000_000])])
