import Kernel
import Support
import Testing

@Suite("Marks and how they are typed") struct MarkValueTests {
    @Test(
        "each mark belongs to its scale, and only a failing one is failing",
        arguments: [
            ("5", MarkValue.Scale.five, false), ("2", .five, true), ("1", .five, true), ("зач", .pass, false), ("незач", .pass, true),
            ("уд", .pass, false), ("неуд", .pass, true),
            ("20/20", .points(of: 20), false), ("2/20", .points(of: 20), false), ("н/а", .none, false), ("осв", .none, false),
        ])
    func scales(text: String, scale: MarkValue.Scale, isFailing: Bool) throws {
        let value = try #require(MarkValue(text))
        expect(value.scale == scale && value.isFailing == isFailing && value.text == text && MarkValue.hasFailing(text) == isFailing)
    }

    @Test(
        "what is no mark is none; a cell with several is failing when one of them is",
        arguments: [
            ("", false), ("20", false), ("6", false), ("-2", false), ("21/20", false), ("²", false), ("н", false), ("4/3", false),
            ("4/2", true), ("2/4", true),
            ("3, 2", true), ("5 4", false),
        ])
    func others(text: String, hasFailing: Bool) {
        expect(MarkValue(text) == nil && MarkValue.hasFailing(text) == hasFailing)
    }

    @Test("a plus or a minus is shown and not counted") func signs() {
        expect(MarkValue("5-")?.number == 5 && MarkValue("4+")?.number == 4 && MarkValue("4+")?.text == "4+")
        expect(MarkValue.hasFailing("2+") && MarkValue.hasFailing("4-/2+") && !MarkValue.hasFailing("3-"))
        for text in ["+", "-", "6+", "0-", "5--", "5+-", "15-", "зач+"] { expectNil(MarkValue(text)) }
        let cells = ["5-", "4+/3-", "2+→4-", "5-, 4", "+", "2-4", "н/а", ""]
        expectEqual(cells.map(MarkValue.plain), ["5", "4/3", "2→4", "5, 4", "+", "2-4", "н/а", ""])
    }

    @Test("a mark is what one types: digits, and a З that looks like a 3") func given() {
        expectEqual(MarkValue.given.map(\.text), ["5", "4", "3", "2"])
        for value in MarkValue.given { expectEqual(MarkValue(given: value.text), value) }
        expect(MarkValue(given: "З")?.number == 3 && MarkValue(given: "з")?.number == 3)
        for text in ["1", "6", "57", "", "зач", "5/5"] { expectNil(MarkValue(given: text)) }
    }

    @Test(
        "a word is read whatever the keyboard was set to",
        arguments: [
            ("н", "н"), ("Н", "н"), ("H", "н"), ("h", "н"), ("y", "н"), ("Y", "н"), ("n", "н"), ("нб", "нб"), ("y,", "нб"), ("nb", "нб"),
            ("оп", "оп"),
            ("ОП", "оп"), ("jg", "оп"), ("op", "оп"), ("OП", "оп"), ("oп", "оп"), ("уп", "уп"), ("eg", "уп"), ("up", "уп"), ("yп", "уп"),
        ])
    func typing(typed: String, meant: String) {
        let known = ["н", "нб", "оп", "уп"]
        expectEqual(RussianTyping.read(typed, where: known.contains), meant)
    }

    @Test("nothing is guessed") func nothing() {
        for text in ["", "пять", "hh", "5", "x", "нн", "on time"] { expectNil(RussianTyping.read(text, where: ["н", "нб"].contains)) }
    }
}
