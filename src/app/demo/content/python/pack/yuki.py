def pack(text):
    runs = []
    for letter in text:
        if runs and runs[-1][0] == letter:
            runs[-1] += letter
        else:
            runs.append(letter)
    return "".join(run if len(run) == 1 else str(len(run)) + run[0] for run in runs)


if __name__ == "__main__":
    line = input().strip()
    print("[" + pack(line) + "]")
