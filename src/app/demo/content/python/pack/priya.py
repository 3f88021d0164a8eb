def pack(text):
    """Packs the first run, and then the rest."""
    if not text:
        return ""
    rest = text.lstrip(text[0])
    length = len(text) - len(rest)
    return (str(length) if length > 1 else "") + text[0] + pack(rest)


if __name__ == "__main__":
    line = input().strip()
    print("[" + pack(line) + "]")
