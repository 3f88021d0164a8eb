def pack(text):
    done = ""
    for x in dict.fromkeys(text):
        if text.count(x) > 1:
            done += str(text.count(x))
        done += x
    return done


if __name__ == "__main__":
    line = input().strip()
    print("[" + pack(line) + "]")
