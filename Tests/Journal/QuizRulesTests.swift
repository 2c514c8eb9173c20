import Foundation
import Kernel
import Support
import Testing

@testable import Journal

/// What an answer is worth and how questions are read, without a database.
@Suite("Tests for pupils: the rules") struct QuizRulesTests {
    @Test("a typed answer is known again however it is written, and another one is not", arguments: 0..<60) func typed(seed: Int) {
        var dice = SeededGenerator(seed: seed)
        let letters = Array("абвгдеёжзийклмнопрстуфхцчшщъыьэюя")
        let word = String((0..<Int.random(in: 2...12, using: &dice)).compactMap { _ in letters.randomElement(using: &dice) })
        let (whole, tenths) = (Int.random(in: -50...5000, using: &dice), Int.random(in: 1...9, using: &dice))
        for right in [word, "\(word) \(word)", "\(whole)", "\(whole),\(tenths)"] {
            var written = right
            if dice.chance(50) { written = written.uppercased() }
            if dice.chance(50) { written = written.replacing("ё", with: "е").replacing("Ё", with: "Е") }
            if dice.chance(50) { written = written.replacing(",", with: ".") }
            if dice.chance(50) { written = written.replacing("-", with: "−") }
            if dice.chance(50) { written = written.decomposedStringWithCanonicalMapping }
            if dice.chance(50) { written = "  \(written) " }
            #expect(TypedAnswer(right).accepts(TypedAnswer(written)), "\(written)")
            #expect(!TypedAnswer(right).accepts(TypedAnswer(written + "1")), "\(written)1")
        }
    }

    @Test("TS-03: points come for all that is right and nothing else; the best attempt counts", arguments: 0..<40) func points(seed: Int) {
        var dice = SeededGenerator(seed: seed)
        let options = (0..<Int.random(in: 2...6, using: &dice)).map { place in
            QuizQuestion.Option(id: place + 1, text: "ответ \(place)", isRight: place == 0 || dice.chance(40))
        }
        let question = QuizQuestion(id: .v7(), kind: .choice, text: "?", options: options, points: Int.random(in: 1...5, using: &dice))
        let chosen = dice.some(of: options).map(\.id)
        let isRight = options.allSatisfy { chosen.contains($0.id) == $0.isRight }
        let answer = QuizAnswer(chosen: chosen.shuffled(using: &dice))
        #expect(question.points(for: answer) == (isRight ? question.points : 0))
        #expect(
            question.points(for: nil) == 0 && question.points(for: QuizAnswer(chosen: chosen, given: 1)) == 1,
            "the teacher has the last word")
        let essay = QuizQuestion(id: .v7(), kind: .essay, text: "?", options: [], points: 3)
        #expect(essay.points(for: QuizAnswer(words: "потому что")) == nil && essay.points(for: QuizAnswer(words: " ")) == 0)
        #expect([86, 85, 71, 70, 51, 50, 0].map { WorkPoints.mark($0, of: 100) } == ["5", "4", "4", "3", "3", "2", "2"])
    }

    private static func told(_ list: QuestionList) -> [String] {
        list.questions.map { question in
            let answers = question.options.map { ($0.isRight ? "+" : "-") + $0.text }.joined(separator: " ")
            return "\(question.kind.rawValue) \(question.points) \(question.text): \(answers)"
        }
    }

    @Test("a pasted list: a line for each answer, blank lines or none between questions") func pasted() {
        let list = QuestionList.read(
            text:
                "1. Где хлорофилл? (2 балла)\r\n+ в листе\r\n- в корне\r\n2. Сколько ног у паука?\r\n= 8\r\n= восемь\r\n\r\nЗачем корень?\r\n"
        )
        #expect(list.left == [])
        #expect(
            Self.told(list) == [
                "choice 2 Где хлорофилл?: +в листе -в корне", "typed 1 Сколько ног у паука?: +8 +восемь", "essay 1 Зачем корень?: ",
            ])
        #expect(QuestionList.read(text: "Где?\n- тут\n- там").left == ["Где?"], "none is right")
        #expect(QuestionList.read(text: " \n\n") == QuestionList())
    }

    @Test("GIFT: choices, words, numbers, true or false, gaps and signs that mean themselves; pairs are named and left out") func gift() {
        let list = QuestionList.read(
            text: """
                // замечание
                ::Имя:: Столица Франции? {=Париж#верно ~Лион ~Марсель}

                Два плюс {=два =2} будет четыре.

                Сколько будет 2\\=2 раза? {#4}

                Земля круглая {TRUE}

                Кто из них поэты? {~%50%Пушкин ~%50%Фет ~%-100%Репин}

                Расскажите о лете. {}

                Страны {=Канада->Оттава =Италия->Рим}
                """)
        #expect(
            Self.told(list) == [
                "choice 1 Столица Франции?: +Париж -Лион -Марсель", "typed 1 Два плюс _____ будет четыре.: +два +2",
                "typed 1 Сколько будет 2=2 раза?: +4",
                "choice 1 Земля круглая: +верно -неверно", "choice 1 Кто из них поэты?: +Пушкин +Фет -Репин",
                "essay 1 Расскажите о лете.: ",
            ])
        #expect(list.left == ["Страны"])
    }

    @Test("a table of questions, as a spreadsheet saves it") func table() async throws {
        let table = "Вопрос;Верные ответы;Неверные ответы;Баллы\nГде хлорофилл?;в листе;\"в корне; в цветке\";2\nСколько ног у паука?;8;;\n"
        let list = try await QuestionList.read(Data(table.utf8), name: "вопросы.csv")
        #expect(Self.told(list) == ["choice 2 Где хлорофилл?: +в листе -в корне -в цветке", "typed 1 Сколько ног у паука?: +8"])
        let text = try await QuestionList.read(Data("Зачем корень?\n= питать".utf8), name: "вопросы.txt")
        #expect(Self.told(text) == ["typed 1 Зачем корень?: +питать"])
    }
}
