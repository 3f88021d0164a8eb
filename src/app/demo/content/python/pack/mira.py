def pack(text):
    result = ""
    previous = text[0]
    count = 0
    for letter in text + "!":  # the "!" ends the last run
        if letter != previous:
            result += previous if count == 1 else str(count) + previous
            previous, count = letter, 0
        count += 1
    return result


if __name__ == "__main__":
    line = input().strip()
    print("[" + pack(line) + "]")
