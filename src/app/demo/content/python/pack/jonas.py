def pack(text):
    out = ""
    n = 1
    for i in range(1, len(text)):
        if text[i] == text[i - 1]:
            n = n + 1
        elif n == 1:
            out = out + text[i - 1]
        else:
            out = out + str(n) + text[i - 1]
            n = 1
    return out + text[-1]


if __name__ == "__main__":
    line = input().strip()
    print("[" + pack(line) + "]")
