import re


def shorten(match):
    return f"{len(match.group(0))}{match.group(1)}"


def pack(text):
    return re.sub(r"(.)\1+", shorten, text)


if __name__ == "__main__":
    line = input().strip()
    print("[" + pack(line) + "]")
