def pack(text):
    # Your code goes here.
    return text


if __name__ == "__main__":
    line = input().strip()
    print("[" + pack(line) + "]")
