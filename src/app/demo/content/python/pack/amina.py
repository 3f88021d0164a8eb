from itertools import groupby


def pack(text):
    runs = [(letter, len(list(group))) for letter, group in groupby(text)]
    return "".join(letter if n == 1 else f"{n}{letter}" for letter, n in runs)


if __name__ == "__main__":
    line = input().strip()
    print("[" + pack(line) + "]")
