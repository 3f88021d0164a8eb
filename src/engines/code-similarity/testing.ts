/** For tests: a Python program, a copy in disguise, and another program for the same task. */

export const original = `def mean_of_positives(numbers):
    total, count = 0, 0
    for number in numbers:
        if number > 0 and number != 999:
            total += number
            count += 1
    if count == 0:
        raise ValueError("nothing to add")
    return round(total / count, 2)`;

export const disguised = `# All my own work
def average(list):
    """Averages."""
    sum,n = 0,0

    for größe in list:  # each one
        if größe>0 and größe!=999:
            sum += größe;
            n += 1
    if n == 0: raise ValueError('empty')
    return round(sum / n,
                 3)`;

export const unrelated = `import statistics
def mean_of_positives(numbers):
    kept = sorted(x for x in numbers if 0 < x < 999)
    while kept and kept[-1] is None:
        del kept[-1]
    return float(f"{statistics.fmean(kept):.2f}") if kept else None`;
