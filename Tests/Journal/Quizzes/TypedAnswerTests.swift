import Foundation
import Support
import Testing

@testable import Journal
@testable import JournalQuizzes

@Suite("Typed answers") struct TypedAnswerTests {
    /// Each line is one answer in several spellings. No two lines mean the same, however alike they look.
    private static let answers = """
        don't | don’t | don`t | DON‘T
        dont
        it's | it’s | It´s.
        its
        не был | Не  был.
        небыл
        кто-то | кто–то | кто - то
        кто то
        ктото
        мой
        мои
        ёж | еж | ЁЖ | eж
        «Муму» | "Муму" | Муму | „Муму“ | 'Муму'
        А. С. Пушкин | А.С.Пушкин | A.C. Пушкин
        казнить, нельзя помиловать | казнить,нельзя помиловать
        казнить нельзя, помиловать
        pot
        рот
        21 17/20 | 21 17 / 20
        2117/20
        1 1/2 | 1½ | 1 ½
        11/2
        1/2 | ½ | 1 / 2
        0,5 | 0.50 | .5 | ,5 | ,50 | .5.
        -0,5 | -.5 | − ,5
        x = 0,5 | x=.5
        (0,5; 0,25) | (.5; .25) | (,5;,25)
        0,5 см | .5 см
        5 | 5,0 | 05 | 5. | 5,
        -5 | − 5 | –5
        0 | -0
        3,5 | 3,50 | 03.5
        3,5 см | 3.5см | 3,50 см.
        35 см
        1,5
        1, 5 | 1; 5 | 1 5
        15
        1, 2, 3 | 1,2,3 | 1;2;3
        123
        1 000 | 1000 | 1\u{202F}000
        1 200 000,5 | 1200000.50
        1 100/200
        1100/200
        0101
        101
        12.04.1961
        12.4.1961
        8:30 | 08:30
        10² | 10^2
        102
        10⁻¹² | 10^-12
        x² + 1 | x^2+1 | х²+1
        x2 + 1
        12 м² | 12 м2 | 12м^2
        2 × 3 | 2*3 | 2·3
        23
        x ≤ 4 | x<=4
        x < 4
        H₂O | H2O | Н2О
        H2O2
        0,33… | 0.33...
        0,33
        5!
        """.split(separator: "\n").map { $0.components(separatedBy: " | ") }

    /// What a keyboard or a careless thumb adds to any answer.
    private static func retyped(_ text: String, _ dice: inout SeededGenerator) -> String {
        var text = text
        if dice.chance(40) { text = text.replacing(" ", with: dice.chance(50) ? "\u{A0}" : "  ") }
        if dice.chance(40) { text = text.decomposedStringWithCanonicalMapping }
        if dice.chance(30) { text += "\u{200B}" }
        return dice.chance(40) ? " \(text)\t" : text
    }

    @Test("TS-04: every spelling of an answer is accepted for it, and for no other", arguments: 0..<4) func spellings(seed: Int) {
        var dice = SeededGenerator(seed: seed)
        let all = Self.answers.enumerated().flatMap { line, spellings in
            spellings.map { (line: line, text: $0, right: TypedAnswer($0), typed: TypedAnswer(Self.retyped($0, &dice))) }
        }
        let misjudged = all.flatMap { one in
            all.filter { one.right.accepts($0.typed) != (one.line == $0.line) }.map { "«\($0.text)» for «\(one.text)»" }
        }
        expectEqual(misjudged, [], "seed \(seed)")
    }

    @Test("the stress counts where the teacher has marked it, and nowhere else") func stress() {
        for (right, typed, isRight) in [
            ("звонИт", "ЗвонИт", true), ("звонИт", "звони\u{301}т", true), ("звонИт", "звОнит", false), ("звонИт", "звонит", false),
            ("за\u{301}мок", "замо\u{301}к", false), ("Москва", "мОсква", true), ("5 кОм", "5 ком", true),
        ] {
            expectEqual(TypedAnswer(right).accepts(TypedAnswer(typed)), isRight, "«\(typed)» for «\(right)»")
        }
    }
}
