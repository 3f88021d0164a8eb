def pack(text):
    packed = ""
    start = 0
    while start < len(text):
        end = start
        while end < len(text) and text[end] == text[start]:
            end += 1
        if end - start > 1:
            packed += str(end - start)
        packed += text[start]
        start = end
    return packed


if __name__ == "__main__":
    line = input().strip()
    print("[" + pack(line) + "]")
