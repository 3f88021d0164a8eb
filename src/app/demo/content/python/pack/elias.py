def pack(s):
    # first count, then build the string
    seen = [s[0]]
    times = [0]

    for c in s:
        if c.lower() == seen[-1].lower():
            times[-1] = times[-1] + 1  # same again
        else:
            seen.append(c)
            times.append(1)
    res = ''
    for k in range(len(seen)):
        if times[k] >= 2:
            res = res + str(times[k])
        res = res + seen[k]
    return res


if __name__ == "__main__":
    line = input().strip()
    print("[" + pack(line) + "]")
