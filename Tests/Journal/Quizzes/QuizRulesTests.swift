import Foundation
import Kernel
import Support
import Testing

@testable import Journal
@testable import JournalCore
@testable import JournalQuizzes

/// What an answer is worth and how questions are read, without a database.
@Suite("Tests for pupils: the rules") struct QuizRulesTests {
    @Test("a typed answer is known again however it is written, and another one is not", arguments: 0..<60) func typed(seed: Int) {
        var dice = SeededGenerator(seed: seed)
        let letters = Array("абвгдеёжзийклмнопрстуфхцчшщъыьэюя")
        let word = String((0..<Int.random(in: 2...12, using: &dice)).compactMap { _ in letters.randomElement(using: &dice) })
        let whole = Int.random(in: -50...5000, using: &dice)
        let tenths = Int.random(in: 1...9, using: &dice)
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
        expectEqual(question.points(for: answer), QuizPoints(isRight ? question.points : 0))
        expect(
            question.points(for: nil) == QuizPoints(0) && question.points(for: QuizAnswer(chosen: chosen, given: 1)) == QuizPoints(1),
            "the teacher has the last word")
        let essay = QuizQuestion(id: .v7(), kind: .essay, text: "?", options: [], points: 3)
        expect(essay.points(for: QuizAnswer(words: "потому что")) == nil && essay.points(for: QuizAnswer(words: " ")) == QuizPoints(0))
        expectEqual([86, 85, 71, 70, 51, 50, 0].map { WorkPoints.mark($0, of: 100) }, ["5", "4", "4", "3", "3", "2", "2"])
    }

    private static func question(_ text: String) throws -> QuizQuestion { try #require(try QuestionList.read(text: text).questions.first) }

    @Test("TS-03: weights add up and never go below nothing; one of them counts where one option is chosen") func weights() throws {
        func points(_ gift: String, _ chosen: [String]) throws -> String? {
            let question = try Self.question(gift)
            let ids = question.options.filter { chosen.contains($0.text) }.map(\.id)
            return question.points(for: QuizAnswer(chosen: question.choice(among: ids)))?.description
        }
        let poets = "// points: 3\nПоэты? {~%50%Фет ~%50%Блок ~%-100%Репин ~Глинка}"
        let cases: [([String], String)] = [
            (["Фет", "Блок"], "3"), (["Фет"], "1,5"), (["Фет", "Репин"], "0"), (["Репин"], "0"), (["Фет", "Блок", "Глинка"], "3"),
        ]
        for (chosen, expected) in cases { try expectEqual(points(poets, chosen), expected, "\(chosen)") }
        try expectEqual(points("Три? {~%33.33333%а ~%33.33333%б ~%33.33333%в ~%-100%г}", ["а", "б", "в"]), "1")
        let capital = "Столица Бразилии? {=Бразилиа ~%25%Рио ~Лима}"
        try expectEqual(["Бразилиа", "Рио", "Лима"].map { try points(capital, [$0]) }, ["1", "0,25", "0"])
        try expect(!Self.question(capital).hasSeveralRight)
    }

    @Test("TS-03: a number is right within its tolerance, to the last digit, and the best of several answers counts") func tolerance()
        throws
    {
        let pi = try Self.question("Число пи? {#=3.14:0.01 =%50%3:0.5}")
        let typed = ["3,13", "3.15", " 3,140 ", "3,1501", "2,5", "2,49", "-3,14", "три", "3,14,1"]
        expectEqual(typed.map { pi.points(for: QuizAnswer(words: $0))?.hundredths }, [100, 100, 100, 50, 50, 0, 0, 0, 0])
        let frost = try Self.question("Мороз? {#-5..-1}")
        expectEqual(["−5", "-1", "0", "3"].map { frost.points(for: QuizAnswer(words: $0))?.hundredths }, [100, 100, 0, 0])
    }

    @Test("TS-03: each pair earns its part; what pupils have chosen follows a corrected match") func pairs() throws {
        var question = try Self.question("Столицы {=Перу -> Лима =Чили -> Кито =Эквадор -> Сантьяго = -> Богота}")
        func answer(_ texts: [String]) -> [Int] {
            zip(question.pairs, texts).flatMap { option, text in
                question.matches.filter { $0.text == text }.map { QuizQuestion.pair(option, $0) }
            }
        }
        let chosen = answer(["Лима", "Сантьяго", "Кито"])
        expectEqual(question.points(for: QuizAnswer(chosen: chosen))?.description, "0,33")
        expectEqual(question.choice(among: chosen + answer(["Богота", "Богота"]) + [7]).count, 3, "one match for each option")
        let known = question
        question.options[1].match?.text = "Сантьяго"
        question.options[2].match?.text = "Кито"
        question.options[0].match?.text = "город Лима"
        expectNil(question.settle(after: known))
        expectEqual(question.points(for: QuizAnswer(chosen: chosen)), QuizPoints(1))
    }

    @Test("options that were stored without weights are read, and score all or nothing") func storedOptions() throws {
        let json = #"[{"id":1,"text":"а","isRight":true},{"id":2,"text":"б","isRight":true},{"id":3,"text":"в","isRight":false}]"#
        let options = try JSONDecoder().decode([QuizQuestion.Option].self, from: Data(json.utf8))
        let question = QuizQuestion(id: .v7(), kind: .choice, text: "?", options: options, points: 2)
        expectEqual([[1], [1, 2], [1, 2, 3]].map { question.points(for: QuizAnswer(chosen: $0))?.whole }, [0, 2, 0])
    }

    @Test("TS-04: the steps of marks fall, and the usual ones are those of any work") func steps() throws {
        for reached in 0...12 { expectEqual(MarkSteps.usual.mark(QuizPoints(reached), of: 12), WorkPoints.mark(reached, of: 12)) }
        let own = try #require(MarkSteps([90, 75, 40]))
        expectEqual([900, 899, 750, 400, 399].map { own.mark(QuizPoints(hundredths: $0), of: 10) }, ["5", "4", "4", "3", "2"])
        for wrong in [[70, 70, 50], [101, 70, 50], [90, 70, 0], [90, 70]] { expectNil(MarkSteps(wrong)) }
    }

    private static func told(_ list: QuestionList) -> [String] {
        list.questions.map { question in
            let answers = question.options.map { ($0.isRight ? "+" : "-") + $0.text }.joined(separator: " ")
            return "\(question.kind.rawValue) \(question.points) \(question.text): \(answers)"
        }
    }

    @Test("a pasted list: a line for each answer, blank lines or none between questions") func pasted() throws {
        let list = try QuestionList.read(
            text:
                "1. Где хлорофилл? (2 балла)\r\n+ в листе\r\n- в корне\r\n2. Сколько ног у паука?\r\n= 8\r\n= восемь\r\n\r\nЗачем корень?\r\n"
        )
        expectEqual(list.refused, [])
        expectEqual(
            Self.told(list),
            [
                "choice 2 Где хлорофилл?: +в листе -в корне", "typed 1 Сколько ног у паука?: +8 +восемь", "essay 1 Зачем корень?: ",
            ])
        try expectEqual(QuestionList.read(text: "Где?\n- тут\n- там").refused.map(\.beginning), ["Где?"], "none is right")
        try expectEqual(QuestionList.read(text: " \n\n"), QuestionList())
    }

    @Test("GIFT: choices, words, numbers, true or false, gaps, pairs and signs that mean themselves") func gift() throws {
        let list = try QuestionList.read(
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
        expectEqual(
            Self.told(list),
            [
                "choice 1 Столица Франции?: +Париж -Лион -Марсель", "typed 1 Два плюс _____ будет четыре.: +два +2",
                "typed 1 Сколько будет 2=2 раза?: +4",
                "choice 1 Земля круглая: +верно -неверно", "choice 1 Кто из них поэты?: +Пушкин +Фет -Репин",
                "essay 1 Расскажите о лете.: ", "matching 1 Страны: +Канада +Италия",
            ])
        expectEqual(list.refused, [])
    }

    @Test("a table of questions, as a spreadsheet saves it") func table() async throws {
        let table = "Вопрос;Верные ответы;Неверные ответы;Баллы\nГде хлорофилл?;в листе;\"в корне; в цветке\";2\nСколько ног у паука?;8;;\n"
        let list = try await QuestionList.read(Data(table.utf8), name: "вопросы.csv")
        expectEqual(Self.told(list), ["choice 2 Где хлорофилл?: +в листе -в корне -в цветке", "typed 1 Сколько ног у паука?: +8"])
        let text = try await QuestionList.read(Data("Зачем корень?\n= питать".utf8), name: "вопросы.txt")
        expectEqual(Self.told(text), ["typed 1 Зачем корень?: +питать"])
    }
}
