import Foundation
import Kernel
import Support
import Tables
import Testing

@testable import Journal
@testable import JournalCore
@testable import JournalQuizzes

extension QuestionList {
    /// `choice 2 Где?: +тут | -там (25 %)` for each question.
    var told: [String] {
        questions.map { question in
            let options = question.options.map { ($0.isRight ? "+" : "-") + $0.words.replacing("\u{A0}", with: " ") }
            return "\(question.kind.rawValue) \(question.points) \(question.text): \(options.joined(separator: " | "))"
        }
    }

    /// All that is said beside the questions.
    var said: String { (refused.map { "\($0.place) \($0.beginning): \($0.why)" } + account.lines).joined(separator: "\n") }
}

/// Questions as teachers and other systems write them down.
@Suite("Files of questions") struct QuestionFileTests {
    static func picture(_ words: String) -> Data { Data("GIF89a \(words)".utf8) }

    private static let lima = "choice 1 Столица Перу?: -Кито | +Лима | -Богота"

    @Test("A text's counts of questions and points are compared, and are no questions") func totals() throws {
        let list: QuestionList = try QuestionList.read(
            text: "Всего вопросов: 2\n\n1. Столица Перу?\nа) Кито\n+б) Лима\nв) Богота\n\nИтого 1 балл\n")
        expectEqual(list.told, [Self.lima])
        expect(list.said.contains("row 1 says 2, but what was read comes to 1") && list.said.contains("It agrees"), "\(list.said)")
    }

    @Test(
        "options with letters or numbers and their answer, however it is spelt",
        arguments: [
            "1. Столица Перу?\nа) Кито\nб) Лима\nв) Богота\nОтвет: б", "Столица Перу?\nА. Кито\nБ. Лима\nВ. Богота\nПравильный ответ: Б.",
            "Столица Перу?\nA. Кито\nB. Лима\nC. Богота\nANSWER: B",
            "Столица Перу?\nА) Кито\nВ) Лима\nС) Богота\nОтвет: B", "1) Столица Перу?\n1) Кито\n2) Лима\n3) Богота\nВерный ответ — 2",
            "1. Столица Перу?\n1. Кито\n2. Лима\n3. Богота\nОтвет - 2",
            "Вопрос 1. Столица Перу?\n\n(а) Кито\n\n(б) Лима\n\n(в) Богота\n\nответ б",
            "Вопрос 1\nСтолица Перу?\nа) Кито;\nб) Лима;\nв) Богота.\nОтвет: б) Лима",
            "Столица Перу?\nа) Кито\nб) Лима\nв) Богота\nОтвет:Лима",
            "Столица Перу? а) Кито б) Лима в) Богота Ответ: б", "№1 Столица Перу?\nа) Кито   б) Лима\nв) Богота\n(ответ: б)",
            "Столица Перу?\nA) Кито\n! B) Лима\nC) Богота",
            "Столицы\n\n1. Столица Перу?\nа) Кито\nб) Лима*\nв) Богота",
            "Столица Перу?\nа) Кито\n+б) Лима\nв) Богота", "Столица Перу?\nа) Кито\n*б) Лима\nв) Богота",
            "Столица Перу?\nа) Кито\nб) Лима +\nв) Богота",
            "Столица Перу?\n1) Кито\n2) Лима (верно)\n3) Богота", "Столица Перу?\nКито\n*Лима\nБогота",
            "Столица Перу?\nКито\nЛима\nБогота\nОтв.: Лима",
            "Столица Перу?\n- Кито\n- Лима\n- Богота\nОтвет: Лима", "Столица Перу?\nа) Кито\nб) Лима\nв) Богота\nОтвет:\nб",
            "Столица Перу?\nОтветы:\n1) Кито\n2) Лима\n3) Богота\nПравильный ответ: 2",
            "1. Столица Перу?\nа) Кито\nб) Лима\nв) Богота\n\nКлюч:\n1 – б",
        ])
    func spellings(text: String) throws {
        let list = try QuestionList.read(text: text)
        expect(list.told == [Self.lima] && list.refused == [], "\(list.told) \(list.said)")
    }

    @Test("several right options", arguments: ["а, в", "А и В", "ав", "а) Фет, в) Блок", "Фет; Блок", "а,в."]) func several(key: String)
        throws
    {
        let list = try QuestionList.read(text: "Кто поэты? (2 балла)\nа) Фет\nб) Репин\nв) Блок\nОтветы: \(key)")
        expectEqual(list.told, ["choice 2 Кто поэты?: +Фет | -Репин | +Блок"])
    }

    @Test(
        "a key after all questions",
        arguments: [
            "Ответы: 1-б, 2-а,в, 3-б", "Ключ к тесту\n1. б\n2. а, в\n3. б", "Правильные ответы:\n1б 2а,в 3б",
            "Ответы\nВопрос\t1\t2\t3\nОтвет\tб\tа, в\tб", "1) б\n2) а, в\n3) б",
        ])
    func finalKey(key: String) throws {
        let questions = "Тест по чтению\n\n1. Раз?\nа) x\nб) y\n2. Два?\nа) x\nб) y\nв) z\n\n3. Три?\nа) x\nб) y\n\n"
        let list = try QuestionList.read(text: questions + key)
        expectEqual(list.told, ["choice 1 Раз?: -x | +y", "choice 1 Два?: +x | -y | +z", "choice 1 Три?: -x | +y"])
        #expect(list.said.contains("Row 1 (Тест по чтению)"))
    }

    @Test(
        "a key to two variants",
        arguments: ["Ключи:\nВариант 1: 1-а, 2-35\nВариант 2: 1-б", "\nОтветы\n1 вариант\n1. а\n2. 35\n\n2 вариант\n1. б"])
    func variants(key: String) throws {
        let list = try QuestionList.read(text: "Вариант 1\n1. Раз?\nа) x\nб) y\n2. Два?\nВариант 2\n1. Три?\nа) x\nб) y\n" + key)
        expectEqual(list.told, ["choice 1 Раз?: +x | -y", "typed 1 Два?: +35", "choice 1 Три?: -x | +y"], "\(list.said)")
    }

    @Test("a title, an asterisk and a key that cannot be read are never shown to the pupil") func examination() throws {
        let list = try QuestionList.read(text: "Зачёт\nЧасть А\nА1. Дважды два?\na) 3\nb) 4*\nА2. Почему небо синее?\n\nОтветы\nА1. b")
        expectEqual(list.told, ["choice 1 Дважды два?: -3 | +4", "essay 1 Почему небо синее?: "])
        #expect(list.said.contains("Зачёт") && list.said.contains("looks like a key"))
    }

    @Test("an answer may name its column, and a date is written as pupils write it") func datedOptions() async throws {
        let list = try await Self.table([["Вопрос", "Вариант 1", "Вариант 2", "Ответ"], ["Когда?", "1961-04-12", "летом", "Вариант 1"]])
        expectEqual(list.told, ["choice 1 Когда?: +12.04.1961 | -летом"])
    }

    @Test("what only looks like options, an answer or GIFT stays in its question") func lookalikes() throws {
        let cases = [
            "Сколько чисел в множестве {3, 4}?\n= 2": "typed 1 Сколько чисел в множестве {3, 4}?: +2",
            "Опишите множество {3, 4}.": "essay 1 Опишите множество {3, 4}.: ",
            "Кто автор?\n+ А. Блок\n- Б. Пастернак": "choice 1 Кто автор?: +А. Блок | -Б. Пастернак",
            "А. С. Пушкин родился в каком году?\nОтвет: 1799": "typed 1 А. С. Пушкин родился в каком году?: +1799",
            "Найдите путь.\nОтвет дайте в метрах.\nОтвет: -5": "typed 1 Найдите путь.\nОтвет дайте в метрах.: +-5",
            "Выберите правильный ответ: 2 + 2?\nа) 4\nб) 1\nОтвет: 1": "choice 1 Выберите правильный ответ: 2 + 2?: -4 | +1",
            "Какой язык?\nа) C++\nб) Na+\nОтвет: а": "choice 1 Какой язык?: +C++ | -Na+",
            "Кто поэт?\nа) Фет\nб) Блок\nв) верны а и б\nОтвет: в": "choice 1 Кто поэт?: -а) Фет | -б) Блок | +в) верны а и б",
            "Зачем корень?\nОтвет: ______": "essay 1 Зачем корень?: ",
            "Верны ли?\nА. Раз.\nБ. Два.\n1) только А\n2) оба\nОтвет: 2": "choice 1 Верны ли?\nА. Раз.\nБ. Два.: -только А | +оба",
        ]
        for (text, expected) in cases { try expectEqual(QuestionList.read(text: text).told, [expected]) }
    }

    @Test("a Markdown fence around a text or a table is no question") func fence() async throws {
        let text: String = "Столица России? {=Москва}"
        try expectEqual(QuestionList.read(text: "```\n\(text)\n```").told, QuestionList.read(text: text).told)
        let table: Data = Data("```csv\nВопрос,Ответ,Баллы\nСтолица России,Москва,2E+00\n```".utf8)
        let list: QuestionList = try await QuestionList.read(table, name: "тест.csv")
        expect(list.questions.map(\.points) == [2] && list.refused.isEmpty)
    }

    @Test("a pasted text and a file share the limit of one list") func limit() throws {
        let text: String = (1...150).map { "Сколько будет \($0) + 0? {=\($0)}" }.joined(separator: "\n\n")
        var list: QuestionList = try QuestionList.read(text: text)
        list.append(try QuestionList.read(text: text))
        expect(list.questions.count == QuestionList.maximumQuestions && list.refused.count == 100)
        expectEqual(list.refused.first?.place, Sentence("Question %@ of the file", "51"))
    }

    @Test("a remark about a further sheet names sheet and row") func sheets() async throws {
        let book = SampleBook([.init("Лес", "Вопрос;Ответ;Баллы\nРаз?;1;1"), .init("Луг", "Вопрос;Ответ;Баллы\nДва?;2;1,5")])
        try await expect(QuestionList.read(book.xlsx, name: "вопросы.xlsx").said.contains("rounded to whole ones. Rows: 2 («Луг»)."))
    }

    @Test("brackets that may tell an essay's answer are named") func brackets() throws {
        let list = try QuestionList.read(text: "1. Кто автор? (Гоголь)\n2. Каков путь? (в метрах)\n= 5\n3. Опишите лето (кратко).")
        expectEqual(list.questions.map(\.kind), [.essay, .typed, .essay])
        expectEqual(list.account.guesses, [Sentence(QuestionDraft.answerInBrackets.text, "1")])
    }

    @Test("a text in which no answer is found does not become essays in silence") func unknownFormat() throws {
        let list = try QuestionList.read(text: "Какая река длиннее?\n\nЛена\nНева\n\nКакое озеро глубже?\n\nБайкал\nИльмень")
        #expect(list.questions.allSatisfy { $0.kind == .essay } && list.said.contains("taken as an essay"))
    }

    @Test("numbered options end where the next question begins") func numbered() throws {
        let list = try QuestionList.read(text: "2. Раз?\n1. x\n2. y +\n3. Два?\n1. x +\n2. y\n3. z\n4. Три?\n= 3")
        expectEqual(list.told, ["choice 1 Раз?: -x | +y", "choice 1 Два?: +x | -y | -z", "typed 1 Три?: +3"])
    }

    @Test("pairs, an order, a tolerance and a model answer never stand in the question's text") func otherKeys() throws {
        let list = try QuestionList.read(
            text: """
                1. Соотнесите.
                А) Перу
                Б) Чили
                1) Сантьяго
                2) Кито
                3) Лима
                Ответ: А-3, Б-1
                2. Расставьте.
                1) лето
                2) весна
                Ответ: 2, 1
                3. Число пи?
                Ответ: 3.14 ± 0,01
                Пояснение: тайна
                4. Почему идёт дождь?
                Ответ: потому что водяной пар остывает высоко над землёй, тайна
                """)
        expectEqual(
            list.told,
            [
                "matching 1 Соотнесите.: +Перу → Лима | +Чили → Сантьяго | +→ Кито",
                "typed 1 Расставьте.\n1) лето\n2) весна: +21 | +2 1 | +2, 1 | +2,1 | +2-1", "typed 1 Число пи?: +3,14 ± 0,01",
                "essay 1 Почему идёт дождь?: ",
            ])
        expect(list.said.contains("Пояснение: тайна") && list.said.contains("потому что") && list.said.contains("is an order"))
    }

    @Test("a question that cannot be read is listed with its line, and the rest is taken") func unreadable() throws {
        let written = try QuestionList.read(text: "Раз?\nа) x\nб) y\nОтвет: д\n\nДва?\n= 2\n\nТри?\n- x\n- y")
        expect(
            written.told == ["typed 1 Два?: +2"] && written.refused.map { "\($0.place) \($0.beginning)" } == ["Row 1 Раз?", "Row 9 Три?"])
        let gift = try QuestionList.read(text: "Раз {=x ~y\n\nДва {T}\n\nТри {#три}\n\nЧетыре {=a} и {=b}")
        expect(gift.questions.map(\.text) == ["Два"] && gift.refused.map { "\($0.place)" } == ["Row 1", "Row 5", "Row 7"])
        let many = try QuestionList.read(text: (1...202).map { "Вопрос \($0)?\n= да" }.joined(separator: "\n"))
        expect(many.questions.count == 200 && many.refused.map(\.beginning) == ["Вопрос 201?", "Вопрос 202?"])
        #expect(throws: QuestionList.tooLong) {
            try QuestionList.read(text: String(repeating: "x", count: QuestionList.maximumTextBytes + 1))
        }
    }

    @Test("Moodle's own export of GIFT, also in UTF-16: no markup stays, and what is left out is named") func moodleGift() async throws {
        let text = #"""
            // question: 0  name: Switch category to $course$/top/Химия
            $CATEGORY: $course$/top/Химия

            // question: 7  name: Вода
            ::Имя 1::[html]<p dir\="ltr" style\="text-align\: left;">Что&nbsp;такое H<sub>2</sub>O?<br></p>\n<p>x<sup>2</sup> &lt; 5 \{\}</p>{
            	=<p dir\="ltr">вода<br></p>#<p>Молодец</p>
            	~%25%[moodle]лёд\: твёрдый
            	~[plain]<пар> \= газ
            	####<p>Общий отзыв</p>
            }


            ::Слово::[html]<p>Тег абзаца<img src\="@@PLUGINFILE@@/%D1%81%D1%85%D0%B5%D0%BC%D0%B0.png"></p>{
            	=%100%<p>#
            	=%0%*#мимо
            }
            ::Число::В множестве {3, 4} чисел {#
            	=%100%2:0#
            	=%50%2.5:0.5#
            }
            """#
        for encoding in [String.Encoding.utf8, .utf16] {
            let list = try await QuestionList.read(try #require(text.data(using: encoding)), name: "вопросы.txt")
            expectEqual(
                list.told,
                [
                    "choice 1 Что такое H₂O?\nx² < 5 {}: +вода | -лёд: твёрдый (25 %) | -<пар> = газ", "typed 1 Тег абзаца: +<p>",
                    "typed 1 В множестве {3, 4} чисел: +2 | +2,5 ± 0,5 (50 %)",
                ])
            for named in ["Химия", "Молодец", "Общий отзыв", "мимо", "схема.png"] { #expect(list.said.contains(named), "\(named)") }
        }
    }

    @Test("leftovers of editors, wildcards, weights that do not add up, and notes between questions are named") func leftovers() throws {
        let gift = try QuestionList.read(
            text: #"""
                [html]<p>\n p \{ margin-bottom\: 0.2cm; \}Раз?<table><tr><td><p>а</p></td><td><p>б</p></td></tr></table></p>{=x ~y}мусор}

                Два?{=*лист* =2\\*2}

                Три?{~%60%x ~%60%y ~z}
                """#)
        expectEqual(
            gift.told, ["choice 1 Раз?\nа | б: +x | -y", "typed 1 Два?: +лист | +2*2", "choice 1 Три?: +x (50 %) | +y (50 %) | -z (0 %)"])
        for named in ["margin-bottom", "мусор", "asterisk", "add up to 100"] { #expect(gift.said.contains(named), "\(named)") }
        let written = try QuestionList.read(text: "1. Раз?\nа) x\n! б) y\n(верно второе)\n2. Два?\n= 2\n\nРаздел о трёх\n\n3. Три?")
        expect(written.questions.map(\.text) == ["Раз?", "Два?", "Три?"] && written.said.contains("(верно второе) · Раздел о трёх"))
        let signed = try QuestionList.read(text: "1. Раз?\n= 1\n\nОпишите лето.")
        expect(signed.questions.map(\.kind) == [.typed, .essay] && signed.said.contains("taken as an essay"))
    }

    static let moodleXML = """
        <?xml version="1.0" encoding="UTF-8"?>
        <quiz>
        <question type="category"><category><text>$course$/Карты</text></category></question>
        <question type="multichoice"><questiontext format="html"><text><![CDATA[<p>Что это?</p><img src="@@PLUGINFILE@@/a%20b.gif">]]></text>
          <file name="a b.gif" encoding="base64">\(picture("карта").base64EncodedString())</file></questiontext>
          <defaultgrade>2.0000000</defaultgrade><single>false</single>
          <answer fraction="50"><text>карта</text><feedback><text>Да</text></feedback></answer><answer fraction="50"><text>схема</text></answer>
          <answer fraction="-100"><text>фото</text></answer></question>
        <question type="cloze"><questiontext><text>Пропуск</text></questiontext></question>
        <question type="matching"><questiontext><text>Столицы</text></questiontext>
          <subquestion><text>Перу</text><answer><text>Лима</text></answer></subquestion>
          <subquestion><text>Чили</text><answer><text>Сантьяго</text></answer></subquestion></question>
        <question type="numerical"><questiontext><text>Пи</text></questiontext>
          <answer fraction="100"><text>3.14</text><tolerance>1.0E-2</tolerance></answer></question>
        <question type="truefalse"><questiontext><text>Земля плоская</text></questiontext>
          <answer fraction="0"><text>true</text></answer><answer fraction="100"><text>false</text></answer></question>
        </quiz>
        """

    @Test("Moodle XML with its pictures; another type is listed with its line") func xml() async throws {
        let list = try await QuestionList.read(Data(Self.moodleXML.utf8), name: "quiz.xml")
        expectEqual(
            list.told,
            [
                "choice 2 Что это?: +карта (50 %) | +схема (50 %) | -фото (-100 %)", "matching 1 Столицы: +Перу → Лима | +Чили → Сантьяго",
                "typed 1 Пи: +3,14 ± 0,01", "choice 1 Земля плоская: +неверно | -верно",
            ])
        expectEqual(list.pictures, [list.questions[0].id: [Self.picture("карта")]])
        expect(list.said.contains("Row 9 Пропуск") && list.said.contains("Карты") && list.said.contains("(Да)"))
    }

    @Test("the number of an option's picture does not tell whether it is the right one") func picturesOfOptions() throws {
        let right = Self.picture("верная")
        let wrong = Self.picture("другая")
        let tags = [right, wrong].map { GiftWriter.escaped("<img src=\"data:image/gif;base64,\($0.base64EncodedString())\">") }
        var seen: Set<String> = []
        for _ in 0..<40 {
            let list = try QuestionList.read(text: "[html]Где круг? {=\(tags[0]) ~\(tags[1])}")
            let question = try #require(list.questions.first)
            let place = try #require(list.pictures[question.id]?.firstIndex(of: right))
            expectEqual(question.rightWords, "[рис. \(place + 1)]")
            seen.insert(question.rightWords)
        }
        expectEqual(seen.count, 2)
    }

    @Test("what is written as GIFT is read as the same questions", arguments: 0..<40) func roundTrip(seed: Int) throws {
        var dice = SeededGenerator(seed: seed)
        let signs = [
            "x", "ё", "{", "}", "=", "~", "#", ":", "::", "\\", "\\n", "->", "%50%", "[html]", "<b>", "</b>", "&lt;", "//", "*", "T", " и ",
            "\"",
        ]
        func words(_ end: Int) -> String {
            ((0..<Int.random(in: 0...4, using: &dice)).map { _ in signs[dice.below(signs.count)] }.joined() + "\(end)").oneLine
        }
        var list = QuestionList()
        for kind in 0..<9 {
            var draft = QuestionDraft(line: 1, text: words(0) + (dice.chance(50) ? "\n\n  \(words(1))" : ""))
            draft.points = Int.random(in: 1...3, using: &dice)
            let one = words(1)
            let two = words(2)
            let three = words(3)
            switch kind {
            case 0: draft.answers = [.init(text: one, isRight: false, weight: 25), .init(text: two), .init(text: three, isRight: false)]
            case 1: draft.answers = [.init(text: one), .init(text: two), .init(text: three, isRight: false)]
            case 2:
                draft.answers = [.init(text: one, weight: 70), .init(text: two, weight: 30), .init(text: three, isRight: false, weight: 0)]
            case 3: draft.answers = [.init(text: one), .init(text: two, weight: 50)]
            case 4: draft.answers = [.init(text: "-2,5", tolerance: "0,05"), .init(text: "3", weight: 10)]
            case 5: draft.answers = [.init(text: one, match: two), .init(text: two, match: three), .init(text: "", match: one)]
            case 6: draft.answers = QuestionDraft.trueOrFalse(dice.chance(50))
            case 7: (draft.answers, draft.isChoice) = ([.init(text: one), .init(text: two)], true)
            default: break
            }
            list.add(draft)
        }
        expectEqual(list.questions.count, 9)
        let pictures = list.questions.map { _ in dice.chance(30) ? [Self.picture(words(1)), Self.picture(words(2))] : [] }
        let gift = GiftWriter.text(list.questions, pictures: Dictionary(uniqueKeysWithValues: zip(list.questions.map(\.id), pictures)))
        let read = try QuestionList.read(text: gift)
        expect(read.told == list.told && read.refused == [], "\(gift)")
        expectEqual(read.questions.map { read.pictures[$0.id] ?? [] }, pictures)
    }

    // MARK: Tables

    private static func table(_ rows: [[String]]) async throws -> QuestionList {
        var book = SampleBook("")
        book.sheets[0].rows = rows
        return try await QuestionList.read(book.xlsx, name: "вопросы.xlsx")
    }

    @Test("a column for each option, or options in one cell") func optionColumns() async throws {
        let tables = [
            "Вопрос;Вариант 1;Вариант 2;Вариант 3;Правильный ответ\nСтолица Перу?;Кито;Лима;Богота;2",
            "№;Вопрос;А;Б;В;Г;Ответ\n1;Столица Перу?;Кито;Лима;Богота;;б", "Вопрос;A;B;C;Ключ\nСтолица Перу?;Кито;Лима;Богота;Лима",
            "Задание;Ответ 1;Ответ 2;Ответ 3\nСтолица Перу?;Кито;*Лима;Богота",
            "Вопрос;Вариант;Вариант;Вариант;Номер правильного ответа\nСтолица Перу?;Кито;Лима;Богота;2",
            "Вопрос;Варианты ответов;Ответ\nСтолица Перу?;а) Кито б) Лима в) Богота;б",
            "Вопрос;Ответ\nСтолица Перу? а) Кито б) Лима в) Богота;б",
            "Вопрос\n1. Столица Перу?\nа) Кито\nб) Лима\nв) Богота\nОтвет: б",
        ]
        for text in tables {
            let list = try await QuestionList.read(SampleBook(text).xlsx, name: "вопросы.xlsx")
            expectEqual(list.told, [Self.lima], "\(text)")
        }
        let text = try await QuestionList.read(Data("Задание\nСтолица Перу?\nа) Кито\nб) Лима\nОтвет: б".utf8), name: "вопросы.txt")
        expectEqual(text.told, ["choice 1 Задание\nСтолица Перу?: -Кито | +Лима"], "a word of a text is no header")
    }

    @Test("cells: semicolons in brackets, points with their word, a tolerance, an answer that fits two options") func cells() async throws {
        let list = try await Self.table([
            ["Вопрос", "Верный ответ", "Неверные ответы", "Баллы", "Допуск", "Тема"], ["Вершина?", "(1; 4)", "", "", "", "парабола"],
            ["Модуль?", "|x|", "[0; 1); 40%", "2 балла"], ["Пи?", "3.14", "", "", "0.01"], ["Сколько?", "5", "", "много"],
        ])
        expectEqual(list.told, ["typed 1 Вершина?: +(1; 4)", "choice 2 Модуль?: +|x| | -[0; 1) | -40%", "typed 1 Пи?: +3,14 ± 0,01"])
        #expect(list.said.contains("Row 5 Сколько?") && list.said.contains("парабола"))
        let numbers = try await Self.table([["Вопрос", "Вариант 1", "Вариант 2", "Ответ"], ["1 + 1?", "2", "3", "2"]])
        #expect(numbers.said.contains("could name another option"))
    }

    @Test(
        "no column, row, sheet or merged cell vanishes unmentioned",
        arguments: [
            "Вопрос;Вариант 1;Вариант 2;Вариант 3;Правильный ответ\nСтолица Перу?;Кито;Лима;Богота;2\nСтолица Чили?;Сантьяго;Лима;Кито;1",
            "Вопрос;Ответ\nДважды два?;4\nТрижды три?;9", "Вопрос;Верный ответ;Неверные ответы;Баллы\nПоловина?;50%;40%;2 балла",
        ])
    func addedCells(sample: String) async {
        let vanished = await AddedCells.vanished(from: SampleBook(sample)) { xlsx in
            let list = try await QuestionList.read(xlsx, name: "вопросы.xlsx")
            return (list.told + [list.said]).joined(separator: "\n")
        }
        expectEqual(vanished, [])
    }
}
