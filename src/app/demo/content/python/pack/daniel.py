def pack(text):
    letters = [text[0]]
    counts = [0]
    for character in text:
        if character.lower() == letters[-1].lower():
            counts[-1] = counts[-1] + 1
        else:
            letters.append(character)
            counts.append(1)

    # Now write the runs down.
    answer = ""
    for position in range(len(letters)):
        if counts[position] >= 2:
            answer = answer + str(counts[position])
        answer = answer + letters[position]
    return answer


if __name__ == "__main__":
    line = input().strip()
    print("[" + pack(line) + "]")
