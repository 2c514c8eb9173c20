import Directory
import Foundation
import Kernel
import Messaging
import Postgres
import Web

/// The kitchen's forms for the federal monitoring: days without meals, and the answers of the index file.
struct FederalForm {
    /// The fields of the index form; the text fields' names are the keys of ``FoodIndex``.
    struct IndexFields: Inputs {
        let position = Self.answer("position", .tr("Who approved the cyclic menu: position")).assisted(placeholder: .verbatim("директор"))
        let approver = Self.answer("approver", .tr("His name"))
        let validFrom = Input.day("valid", .tr("The menu holds from")).optional
        let questions = FoodIndexFile.rows.compactMap { row in row.question.map { Self.answer("C\(row.row)", .tr($0)) } }
        let waste = Input<String>.choice(
            "waste", .tr("How much is thrown away"), among: FoodIndexFile.waste.map { ("\($0.row)", "\($0.row)", nil) }
        ).or("")

        private static func answer(_ name: String, _ label: Phrase) -> Input<String> { Input.line(name, label, maximumLength: 300).or("") }
    }

    static let pause = PeriodInput(
        .day("from", .tr("First day without meals")), .day("until", .tr("Last day without meals")), maximumDays: 199)
    static let index = IndexFields()
    let database: Database
    let outbox: Outbox

    func pause(_ visit: Visit) async throws -> Answer {
        let days = try await visit.formReader().read(Self.pause)
        try await database.transaction { tx in
            let school = try school(visit, in: tx).id
            try MealCalendar.add(
                .init(first: days.lowerBound, last: days.upperBound), for: school, by: visit.viewer.personID, in: tx, at: visit.now)
            try WhenMealDaysChange.react(school, at: visit.now, in: tx, outbox)
        }
        await CanteenNews.ordersChanged.tell(database)
        return .seeOther(Routes.address("/canteen/kitchen/federal", query: ["saved": 1]))
    }

    func endPause(_ visit: Visit) async throws -> Answer {
        guard let day = Day(try visit.parameter("day")) else { throw Problem.notFound }
        try await database.transaction { tx in
            let school = try school(visit, in: tx).id
            try MealCalendar.end(from: day, for: school, in: tx)
            try WhenMealDaysChange.react(school, at: visit.now, in: tx, outbox)
        }
        await CanteenNews.ordersChanged.tell(database)
        return .seeOther(FederalPage.path)
    }

    func answer(_ visit: Visit) async throws -> Answer {
        let reader = try await visit.formReader()
        let inputs = Self.index
        var answers = [String: String]()
        var errors = FieldErrors()
        for input in inputs.questions + [inputs.position, inputs.approver, inputs.waste] {
            if let text = reader.read(input, noting: &errors), !text.isEmpty { answers[input.name] = text }
        }
        let validFrom: Day? = try reader.read(inputs.validFrom, besides: errors)
        answers["from"] = validFrom?.iso
        let index = FoodIndex(answers: answers)
        try await database.transaction { tx in
            try index.save(for: school(visit, in: tx).id, by: visit.viewer.personID, in: tx, at: visit.now)
        }
        return .seeOther(Routes.address("/canteen/kitchen/federal", query: ["saved": 1]))
    }

    private func school(_ visit: Visit, in tx: borrowing Transaction) throws -> SchoolRecord {
        let school: SchoolRecord = try visit.school(.editMenu, in: tx)
        return school
    }
}
