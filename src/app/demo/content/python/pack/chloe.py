def pack(text):
    stack = list(reversed(text))
    parts = []
    while True:
        top = stack.pop()
        repeats = 1
        while stack and stack[-1] == top:
            stack.pop()
            repeats += 1
        parts.append("{}{}".format(repeats if repeats != 1 else "", top))
        if len(stack) == 0:
            return "".join(parts)


if __name__ == "__main__":
    line = input().strip()
    print("[" + pack(line) + "]")
