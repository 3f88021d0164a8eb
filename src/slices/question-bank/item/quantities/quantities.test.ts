import assert from "node:assert/strict";
import { test } from "node:test";
import { ItemResponse } from "../answering.ts";
import { ItemContent, type ItemContentInput } from "../content.ts";
import { matchResult, resultField } from "../match-result.ts";
import { score } from "../score.ts";
import { show } from "../show.ts";
import { solutionOf } from "../solution.ts";
import { variantOf } from "../variant.ts";

/** Answers that are right, wrong and unclear, each separated by semicolons. */
function check(creditOf: (typed: string) => number | null, lists: readonly string[]) {
  const expected = lists.flatMap((list, at) =>
    list === "" ? [] : list.split("; ").map((typed) => [typed, [1, 0, null][at]] as const),
  );
  const actual = expected.map(([typed]) => [typed, creditOf(typed)]);
  assert.deepEqual(Object.fromEntries(actual), Object.fromEntries(expected));
}

function numeric(key: string, more: Partial<ItemContentInput> = {}) {
  const [value, name] = key.split(" ");
  const units = name === undefined ? [] : [{ name }];
  return variantOf(ItemContent.parse({ type: "numeric", text: "", numbers: [{ value }], units, ...more }), 1);
}
const quiz =
  (key: string, more: Partial<ItemContentInput> = {}, language?: string) =>
  (text: string) =>
    score(numeric(key, more), ItemResponse.parse({ text, language })).fraction;
const study =
  (key: string, text = "") =>
  (typed: string) =>
    matchResult({ key, text }, typed, "en").credit;

for (const [key, ...lists] of [
  [
    "0.4 A",
    "400 mA; I = 0,4 A; ≈ 4e5 uA; 4·10⁵ µA; 400 miliamperios; 0.4",
    "400 MA; 0.4 V",
    "400 ma; 0.4 A or 1 A",
  ],
  [
    "9.8 m/s²",
    "9.8 ms^-2; 9.8 m s-2; 9.8 N/kg; 980 cm/s/s; 9.8 meters per second squared",
    "9.8 m/s",
    "9.8 m/",
  ],
  ["20 m/s", "72 km/h; 72 Km/h; 72 Kilometer pro Stunde; 20 metros por segundo", "20 km/h", "72 KM/H"],
  ["5 N·m", "5 Nm; 5 N*m; 5 Newtonmeter; 5 kgm^2/s^2", "5 N; 5 N/m", "5 nm"],
  ["4180 J/(kg·K)", "4.18 kJ/(kg K); 4180 J/kgK; 4.18 J/g°C; 4180 J kg⁻¹ K⁻¹", "4180 J/kg"],
  ["1000 kg/m³", "1 g/cm3; 10^3 kg m^-3; 1 kg/l"],
  ["2 kWh", "7.2 MJ; 2 Kilowattstunden; 2 kwh", "2 kW; 7.2 mJ", "2 mwh"],
  ["1 eV", "1.602176634 x 10-19 J; 1\\times10^{-3}\\,\\text{keV}", "0 J", "1.6e-19 J"],
  ["0.1 mol/L", "100 mM; 0.1 mol dm^-3"],
  ["20 °C", "293.15 K; 68 °F; 20 Grad Celsius; 20ºC", "290 K", "20 K; 20 C; 20 degrees; 293 K"],
  ["30 °", "30 deg; 30 grados", "30 rad", "0.524 rad"],
  ["50 Hz", "50 1/s; 50/s; 50 s^-1", "50 s", "50 rad/s"],
  ["2200 Ω", "2.2 kOhm; 2200 ohms; 2.2 kΩ"],
  ["1200000 $", "$1.2 million; USD 1,200,000; 1200000 dollars", "1200000 €", "$1.2M"],
  ["3 apples", "3 apples", "4 apples", "3 kg; 3 pears"],
  ["0.12", "12%; p = .12", "13 %", `0.12%; 0.12 m; twelve; 1 ${"(".repeat(400)}`],
] as const)
  test(`a numeric question converts to ${key}`, () => check(quiz(key), lists));

test("the language decides what 1,250 is, and a person looks at the other reading", () => {
  check(quiz("1250", {}, "en"), ["1,250", "1,251", "1.250"]);
  check(quiz("1250 m", {}, "de"), ["1.250 m; 1,250 km; 1.25 km", "", "1,250 m"]);
});

test("listed units win, and converting can be the task", () => {
  check(quiz("2", { units: [{ name: "kB" }, { name: "B", multiplier: 1024 }] }), ["2048 bytes", "2000 B"]);
  check(quiz("5000 m", { onlyListedUnits: true }), ["5000 meters", "5 km"]);
  check(quiz("5000 m", { text: "Give $5\\,\\text{km}$ in m." }), ["5000 m", "", "5 kilometers"]);
  assert(!JSON.stringify(show(numeric("5 Wb", { unitPenalty: 1 }), { shuffle: false })).includes("Wb"));
});

test("significant figures can be required", () => {
  const three = { significantFigures: 3 };
  check(quiz("12.04 m", three), ["12.0; 0.0120 km; 1.20e1 m; 1200 cm", "12; 12.04; 12.1; 24/2; 1200. cm"]);
  assert.equal(show(numeric("12", three), { shuffle: false }).significantFigures, 3);
  for (const key of ["12", "2.675 m", "123456", "0"])
    assert.equal(quiz(key, three)(solutionOf(numeric(key, three)).response.text), 1, key);
});

for (const [key, ...lists] of [
  ["9 mm", "8.98 mm; 0.009 m; 9", "8 mm; 9 Mm; 0.01 m", "9.4 mm; 0.009"],
  ["0.5 m/s²", "0.5; 1/2 m/s^2; 0.50m/s²", "5 m/s²; 0.5 m/s; 0.5 km/s^2"],
  ["7.58x10^-4 Wb", "7.58x10^-4; 0.758 mWb; 7.6E-4 Wb; 7.58*10^(-4) T m^2", "7.58e-3 Wb; 0 Wb"],
  ["7.58x10^-4", "0.000758; 7.581e-4", "0"],
  ["3×10⁸ m", "3e5 km; 3e8"],
  ["30°", "pi/6 rad; 0.524 rad", "31°"],
  ["ΔT = 20 K", "20 °C", "-253.15 °C"],
  ["5000 m!", "5000 m; 5000", "5 km"],
  ["400", "20^2", "40; 400.2", "400 m; 0.4 km"],
  ["12", "24/2", "13; 12.1"],
  ["0.5", "1/2", "0.6", "0.51"],
  ["99.6%", "0.996", "90%", "100%"],
  ["0.999", "99.9%", "0.9", "1.0"],
  ["10^3", "1000", "1001"],
  ["1/3", "0.33", "0.3; 0.34"],
  ["0.9352", "0.94", "0.93"],
  ["0.121", "12.1%; 12.14%", "13%"],
  ["12.1%", "0.121; 12.1", "0.13"],
  ["pi", "π; 3.14", "3"],
  ["2m", "m+m; 200 cm", "3m", "2"],
  ["1/2 m g", "mg/2", "", "0.5"],
  ["2,500", "2500", "25", "2.5"],
  ["1/s", "s^-1", "2/s"],
  ["2 sqrt(3) m", "sqrt(12) m", "", "346 cm"],
  ["12 apples", "12; 12 apples", "13 apples"],
  ["no", "No.", "yes", "on"],
  ["mgh", "m*g*h", "mg"],
  ["see (a", "see (a", "", "7"],
] as const)
  test(`Study checks the key ${key}`, () => check(study(key), lists));

test("a letter of the problem can't be left out like a unit, and the field doesn't tell a unit", () => {
  check(study("3 s", "A triangle has the side $s$."), ["3s; s+2s", "4 s", "3"]);
  assert.deepEqual(resultField({ key: "3 s", text: "" }), {
    isKeyInWords: false,
    isKeyQuantity: true,
    variables: [],
  });
});
