"""Measures Faiss's indexes on one thread.

Arguments: a folder with the files vectors, queries and truth; the dimension; the recall to reach.
For the cheapest search of each index that reaches it, prints a line with the microseconds a query
in one call each, the same in one call for all queries, the recall, and a description. The calls for
single queries bypass Faiss's Python wrapper.
"""
import sys
import time

import faiss
import numpy

NEIGHBOURS = 10
MAX_EFFORT = 512

folder, dimension, target = sys.argv[1], int(sys.argv[2]), float(sys.argv[3])
vectors = numpy.fromfile(folder + "/vectors", "<f4").reshape(-1, dimension)
queries = numpy.fromfile(folder + "/queries", "<f4").reshape(-1, dimension)
truth = numpy.fromfile(folder + "/truth", "<i4").reshape(-1, NEIGHBOURS)


def search(index, parameters):
    faiss.ParameterSpace().set_index_parameters(index, parameters)
    start = time.thread_time()
    found = index.search(queries, NEIGHBOURS)[1]
    micros = (time.thread_time() - start) * 1e6 / len(queries)
    return micros, sum(len(set(a) & set(b)) for a, b in zip(found, truth)) / truth.size


def search_one_by_one(index):
    distances, found = numpy.empty(NEIGHBOURS, "f4"), numpy.empty(NEIGHBOURS, "i8")
    outputs = faiss.swig_ptr(distances), faiss.swig_ptr(found)
    pointers = [faiss.swig_ptr(query) for query in queries]
    start = time.thread_time()
    for pointer in pointers:
        index.search_c(1, pointer, NEIGHBOURS, *outputs)
    return (time.thread_time() - start) * 1e6 / len(queries)


def least_effort(index, prefix):
    failing, reaching = 0, 8
    while search(index, prefix + str(reaching))[1] < target:
        failing, reaching = reaching, 2 * reaching
        if reaching > MAX_EFFORT:
            return None
    while reaching - failing > 1:
        middle = (failing + reaching) // 2
        if search(index, prefix + str(middle))[1] < target:
            failing = middle
        else:
            reaching = middle
    return prefix + str(reaching)


lists = max(16, 2 ** round(numpy.log2(len(vectors) / 200)))
refined = [f"k_factor_rf={factor},nprobe=" for factor in (3, 6, 12)]
candidates = {"HNSW32": ["efSearch="]}
for part in (2, 4):
    candidates[f"IVF{lists},PQ{dimension // part}x4fs,RFlat"] = refined

faiss.omp_set_num_threads(1)
for description, prefixes in candidates.items():
    index = faiss.index_factory(dimension, description)
    index.train(vectors[: 40 * lists])
    index.add(vectors)
    for parameters in filter(None, (least_effort(index, prefix) for prefix in prefixes)):
        batched, recall = sorted(search(index, parameters) for _ in range(5))[2]
        single = sorted(search_one_by_one(index) for _ in range(5))[2]
        build = faiss.get_compile_options().strip()
        print(single, batched, recall, faiss.__version__, build, description, parameters)
