import Events
import Foundation
import Kernel
import Postgres
import Service
import Support
import Testing

@testable import Canteen
@testable import Ledger

@Suite("A seeded month of meals") struct SeededMonthTests {
    @Test(
        "SM-4, SM-6, SM-8, SM-12: with illness, refunds, late sales, moves and a changed rate all papers agree, and a closed month stays",
        arguments: 0..<2)
    func month(seed: Int) async throws {
        try await MonthSchool.run { school, readers in
            var story = MonthStory(school: school, dice: SeededGenerator(seed: seed))
            try await school.save(.primary, rates: [(1, 7_109), (15, 6_500)])
            for day in MonthSchool.schoolDays { try await story.live(day) }
            school.setClock(MonthSchool.november(2))
            try await story.catchUp()
            try await school.sumUp()
            try await story.expectPapers(readers.director)

            try await school.sign(readers.accountant)
            try await school.close("2026-10", readers.accountant)
            let frozen = try await Self.papers(of: school, readers)
            story.month = "2026-11"
            try await story.catchUp()
            try await school.sumUp()
            try await story.expectPapers(readers.director)

            try await school.save(.primary, title: "Первая ступень", rates: [(1, 5_000)])
            try await school.save(.atHome, rates: [(1, 20_000)])
            try await school.publishCalendar(daysOff: [MonthSchool.october(9)], version: 2)
            try await school.name(school: "Гимназия № 7", junior: "Я", version: 2)
            for person in [school.id(.primary), school.id(.atHome), school.teacher, school.director] {
                try await school.name(person, "Новикова", version: 2)
            }
            try await school.move(.primary, from: school.junior, to: school.senior, on: MonthSchool.october(10))
            try await school.sign(readers.accountant, head: "П. Сменщиков")
            try await school.sumUp()
            for (before, after) in zip(frozen, try await Self.papers(of: school, readers)) { expectEqual(before, after, "seed \(seed)") }
        }
    }

    /// October's, as they are printed.
    private static func papers(of school: MonthSchool, _ readers: MonthSchool.Readers) async throws -> [String] {
        var texts: [String] = []
        for path in [school.canteen("meal-sheets"), school.canteen("compensation"), school.ledger("meal-report")] {
            texts.append(try await readers.director.monthPrint(path + ".pdf?month=2026-10"))
        }
        return texts + [
            try await readers.accountant.get(
                school.canteen("meal-sheet?month=2026-10&class=\(school.senior.text)"), accept: "application/json"
            ).body
        ]
    }
}

/// Does each thing to the school, and notes by the rules themselves what it has to come to.
private struct MonthStory {
    private typealias Pupil = MonthSchool.Pupil

    /// What is left of a sale, in kopecks.
    private struct Sold {
        let id: UUID
        let pupil: Pupil
        let day: Day
        var meal: Int64
        var bun: Int64
        var budget: Int64
    }

    /// A change of a sale, in the month that was open.
    private struct Line {
        let month: String
        let change: Sold
    }

    private static let (moves, leaves) = (MonthSchool.october(14), MonthSchool.october(20))

    let school: MonthSchool
    var dice: SeededGenerator
    var month = "2026-10"
    private var sales: [Sold] = []
    private var lines: [Line] = []
    /// Lunches that a till has not sent yet.
    private var unsent: [(pupil: Pupil, day: Day)] = []

    init(school: MonthSchool, dice: SeededGenerator) { (self.school, self.dice) = (school, dice) }

    private static func isJunior(_ pupil: Pupil, on day: Day) -> Bool { pupil == .primary || (pupil == .mover && day < moves) }

    private static func lunch(of pupil: Pupil, on day: Day) -> Int64 {
        isJunior(pupil, on: day) ? MonthSchool.prices.primary : MonthSchool.prices.lunch
    }

    private static func category(of pupil: Pupil, on day: Day) -> (title: String, rate: Int64)? {
        if isJunior(pupil, on: day) { return (MonthSchool.Category.primary.rawValue, day.day < 15 ? 7_109 : 6_500) }
        if pupil == .disabled { return (MonthSchool.Category.disabled.rawValue, 16_804) }
        return pupil == .poor && day.day >= 12 ? (MonthSchool.Category.poor.rawValue, 8_200) : nil
    }

    mutating func live(_ day: Day) async throws {
        school.setClock(day)
        if day == Self.moves { try await school.move(.mover, from: school.junior, to: school.senior, on: day) }
        if day == Self.leaves { try await school.move(.paying, from: school.senior, to: nil, on: day) }
        var withClass: [Pupil] = []
        for pupil in [Pupil.primary, .disabled, .poor, .mover] + (day < Self.leaves ? [.paying] : []) where !dice.chance(15) {
            if pupil == .disabled {
                try await school.confirm(.breakfast, of: [pupil], in: school.senior, on: day)
                note(ConfirmMeal.saleID(of: school.id(pupil), .breakfast, on: day), pupil, day, meal: MonthSchool.prices.breakfast)
            }
            switch dice.below(5) {
            case 0: try await sell(to: pupil, on: day)
            case 1 where pupil != .paying: unsent.append((pupil, day))
            default: withClass.append(pupil)
            }
        }
        for isJunior in [true, false] {
            let eaters = withClass.filter { Self.isJunior($0, on: day) == isJunior }
            try await school.confirm(.lunch, of: eaters, in: isJunior ? school.junior : school.senior, on: day)
            for pupil in eaters {
                note(ConfirmMeal.saleID(of: school.id(pupil), .lunch, on: day), pupil, day, meal: Self.lunch(of: pupil, on: day))
            }
        }
        if dice.chance(30) { try await giveBack() }
    }

    /// A till sends half of what it has kept, and some money goes back.
    mutating func catchUp() async throws {
        unsent.shuffle(using: &dice)
        for (pupil, day) in unsent.suffix(unsent.count / 2) {
            try await sell(to: pupil, on: day)
            unsent.removeLast()
        }
        for _ in 1...8 { try await giveBack() }
    }

    private mutating func sell(to pupil: Pupil, on day: Day) async throws {
        let price = Self.lunch(of: pupil, on: day)
        let withBun = dice.chance(50)
        let id = try await school.sell(lunchFor: price, withBun: withBun, to: pupil, on: day)
        note(id, pupil, day, meal: price, bun: withBun ? MonthSchool.prices.bun : 0)
    }

    /// No day's meals together cost more than their rate where there are two.
    private mutating func note(_ id: UUID, _ pupil: Pupil, _ day: Day, meal: Int64, bun: Int64 = 0) {
        let sold = Sold(
            id: id, pupil: pupil, day: day, meal: meal, bun: bun, budget: min(meal, Self.category(of: pupil, on: day)?.rate ?? 0))
        sales.append(sold)
        lines.append(Line(month: month, change: sold))
    }

    /// A reversal, or a refund of all or a part: the bun's price comes back first, and the budget's part last.
    private mutating func giveBack() async throws {
        guard let place = sales.indices.filter({ sales[$0].meal > 0 }).randomElement(using: &dice) else { return }
        let before = sales[place]
        let way = dice.below(3)
        let whole = before.meal + before.bun
        let back = way == 0 ? Int64.random(in: 1...whole, using: &dice) : whole
        if way == 1 { try await school.undo(before.id) } else { try await school.refund(back, of: before.id, to: before.pupil) }
        let meal = min(before.meal, whole - back)
        let after = Sold(
            id: before.id, pupil: before.pupil, day: before.day, meal: meal, bun: whole - back - meal, budget: min(before.budget, meal))
        sales[place] = after
        let change = Sold(
            id: before.id, pupil: before.pupil, day: before.day, meal: after.meal - before.meal, bun: after.bun - before.bun,
            budget: after.budget - before.budget)
        lines.append(Line(month: month, change: change))
    }

    /// Дето-дни, the budget's part and the parents' part of this month's lines that meet a condition.
    private func figures(where condition: (Sold) -> Bool) -> [Int64] {
        func childDays(_ lines: [Line]) -> Int {
            Dictionary(grouping: lines.map(\.change)) { "\($0.pupil) \($0.day)" }.values.count { $0.reduce(0) { $0 + $1.budget } > 0 }
        }
        let all = lines.filter { condition($0.change) }
        let own = all.filter { $0.month == month }.map(\.change)
        let budget = own.reduce(0) { $0 + $1.budget }
        return [Int64(childDays(all) - childDays(all.filter { $0.month != month })), budget, own.reduce(0) { $0 + $1.meal } - budget]
    }

    func expectPapers(_ director: Browser) async throws {
        let total = figures { _ in true }
        #expect(lines.count { $0.month == month } > 8)
        let sheets = try await director.monthPage(school.canteen("meal-sheets?month=\(month)"), as: MonthPages.Sheets.self)
        expect(sheets.classes?.total?.figures == total && sheets.agreement.state == "agrees", "\(month)")
        for (schoolClass, isJunior) in [(school.junior, true), (school.senior, false)] {
            let path = school.canteen("meal-sheet?month=\(month)&class=\(schoolClass.text)")
            let rows = try await director.monthPage(path, as: MonthPages.Sheet.self).rows
            for pupil in Pupil.allCases {
                let own = rows.filter { $0.title.hasPrefix(pupil.surname) }
                let shown = (0..<3).map { place in own.reduce(0) { $0 + $1.figures[place] } }
                expectEqual(shown, figures { $0.pupil == pupil && Self.isJunior(pupil, on: $0.day) == isJunior }, "\(month), \(pupil)")
                guard let row = own.first, let address = row.address else { continue }
                try await expectEqual(
                    director.monthPage(address, as: MonthPages.SheetLines.self).lines.reduce(0) { $0 + $1.cost }, row.cost)
            }
        }

        let report = try await director.monthPage(school.ledger("meal-report?month=\(month)"), as: MonthPages.Report.self)
        expectEqual([Int64(report.total.childDays), report.total.amount], Array(total.prefix(2)), "\(month)")
        expect(month == "2026-10" ? report.corrections.isEmpty : report.rows.isEmpty)
        for row in report.rows + report.corrections {
            let expected = figures { Self.category(of: $0.pupil, on: $0.day)?.title == row.title }
            expectEqual([Int64(row.childDays), row.amount], Array(expected.prefix(2)), "\(month), \(row.title)")
            let behind = try await director.monthPage(#require(row.lines), as: MonthPages.ReportLines.self).lines
            expect(behind.reduce(0) { $0 + $1.amount } == row.amount && behind.reduce(0) { $0 + $1.childDays } == row.childDays)
        }

        let id = school.id
        let shown = try #require(Month(month))
        let act = try await school.site.ledger.database.read { try $0.supplierAct(of: id, month: shown) }
        let buffet = lines.filter { $0.month == month }.reduce(0) { $0 + $1.change.bun }
        expectEqual([act.budget.kopecks, act.total.kopecks], [total[1], total[1] + total[2] + buffet], "\(month)")
    }
}
