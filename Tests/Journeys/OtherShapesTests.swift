import Foundation
import Kernel
import Lists
import Support
import Tables
import Testing

@testable import Access
@testable import Canteen
@testable import Identity
@testable import Journal
@testable import JournalCore
@testable import JournalQuizzes

/// The doors that `ListFormsTests` does not bring to a database, by what they hand on to be stored.
@Suite("Lists with rows that are no data, with empty cells, and in Word") struct OtherShapesTests {
    private typealias Outcome = OtherShapes.Outcome

    private func misread(
        _ text: String, seed: Int, keepsSections: Bool = false, bring: (Data, String) async throws -> Outcome
    ) async throws -> [String] {
        let rows: [[String]] = SampleBook(text).sheets[0].rows
        return try await OtherShapes.misread(rows, seed: seed, keepsSections: keepsSections) { data, name in
            do { return try await bring(data, name) } catch { return Outcome(stored: [], refused: ["\(error)"], said: []) }
        }
    }

    @Test("A federal menu", arguments: Seeds.of(0..<8)) func menu(seed: Int) async throws {
        let sample = """
            Неделя;День недели;Прием пищи;Раздел меню;Блюда;Вес блюда, г;Калорийность;Цена
            1;1;Завтрак;гор.блюдо;Каша;200;150;20
            1;2;Обед;1 блюдо;Щи;250;90;24
            """
        let day: Day = try #require(Day("2027-03-04"))
        let misread: [String] = try await misread(sample, seed: seed) { data, name in
            let outcome = try MenuFile(TableFile(data, name: name), ration: "все").outcome(for: day) { "\($0)" }
            return Outcome(
                stored: (outcome.stored ?? []).map { "\($0.cells)" }, refused: outcome.bad.map { "\($0.why)" },
                said: outcome.account?.lines ?? [])
        }
        expectEqual(misread, [])
    }

    @Test("A timetable as a wall chart and as a list", arguments: Seeds.of(0..<8)) func timetable(seed: Int) async throws {
        for sample in [
            "День;Урок;5А;7Б\nПонедельник;1;Химия;Право\nПонедельник;2;Логика;Этика",
            "Класс;День;Урок;Предмет;Учитель\n5А;Пн;2;Химия;Ольхова\n5А;Вт;2;Право;Ясенев",
        ] {
            let misread: [String] = try await misread(sample, seed: seed) { data, name in
                let file = try FileTimetable(data, name: name)
                return Outcome(
                    stored: file.lessons.map { "\($0.classes) \($0.weekday) \($0.number) \($0.subject) \($0.teachers)" },
                    refused: file.left.map(\.what), said: file.account.lines)
            }
            expectEqual(misread, [])
        }
    }

    @Test("Questions of a test", arguments: Seeds.of(0..<8)) func questions(seed: Int) async throws {
        let sample = "Вопрос;Верный ответ;Неверные ответы;Баллы\nСтолица Перу?;Лима;Кито;1\nСтолица Чили?;Сантьяго;Лима;2"
        let misread: [String] = try await misread(sample, seed: seed) { data, name in
            let list: QuestionList = try await QuestionList.read(data, name: name)
            return Outcome(
                stored: list.questions.map { "\($0.text) \($0.points) \($0.options.map(\.words))" },
                refused: list.refused.map { "\($0.why)" }, said: list.account.lines)
        }
        expectEqual(misread, [])
    }

    @Test("A lesson plan", arguments: Seeds.of(0..<8)) func plan(seed: Int) async throws {
        let sample = "№;Тема;Часов;Домашнее задание\n1;Дроби;1;§ 1\n2;Доли;1;§ 2"
        let misread: [String] = try await misread(sample, seed: seed, keepsSections: true) { data, name in
            let plan = try PlanFile(data, name: name, grade: 7)
            return Outcome(stored: plan.lines.map { "\($0)" }, refused: [], said: plan.account.lines)
        }
        expectEqual(misread, [])
    }

    @Test("Books, loans, free meals and certificates", arguments: Seeds.of(0..<8)) func tables(seed: Int) async throws {
        let samples: [(TableKind, String)] = [
            (ImportBooks.kind, "Название;Автор;Год издания;Количество\nФизика;Иксов;2023;2\nВсего один день;Игреков;1985;3"),
            (ImportLoans.kind, "ФИО;Класс;Инвентарный номер\nБелова Маша;7Б;1001\nЛосев Ян;7Б;1002"),
            (ImportCategories.kind, "ФИО;Класс;Льгота\nАгеев Иван;5А;многодетные\nГусев Лев;5Б;ОВЗ"),
            (RegisterList.kind, "ФИО;Дата рождения;Номер сертификата\nЛосев Ян;02.03.2013;0123456789\nЛи Мэй;03.03.2013;0123456780"),
        ]
        for (kind, sample) in samples {
            let misread: [String] = try await misread(sample, seed: seed) { data, name in
                let table = try Table(try TableFile(data, name: name), as: [kind])
                let stored: [String] = table.rows.map { row in kind.columns.map { row[$0.key] }.joined(separator: "|") }
                return Outcome(stored: stored, refused: table.damage.map(\.reason), said: table.account.lines)
            }
            expectEqual(misread, [], "\(kind.name)")
        }
    }
}
