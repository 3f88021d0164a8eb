def pack(text):
    for letter in set(text):
        for size in range(9, 1, -1):
            text = text.replace(letter * size, f"{size}{letter.swapcase()}#")
    pieces = text.split("#")
    return "".join([p[:-1] + p[-1].swapcase() for p in pieces[:-1]] + pieces[-1:])


if __name__ == "__main__":
    line = input().strip()
    print("[" + pack(line) + "]")
