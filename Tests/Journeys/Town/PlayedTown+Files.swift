import Foundation
import HTTPTypes
import Kernel
import Postgres
import Support
import Testing

@testable import Journal
@testable import JournalCore

/// Saves the files that `recount_town.py` reads.
extension PlayedTown {
    func saveFirstPages(on day: Day) async throws {
        let officer: Browser = try await office("town")
        try await save("/journal/\(town)/today", by: officer, as: "town/attendance-\(day).json")
        try await save("/canteen/\(town)/today", by: officer, as: "town/portions-\(day).json")
        if day == plan.mornings.last { try await save("/journal/\(town)/today.xlsx", by: officer, as: "town/attendance.xlsx") }
        for caterer in TownPlan.caterers {
            try await save("/canteen/caterer?day=\(day)", by: office(caterer), as: "\(caterer)/today-\(day).json")
            try await save("/canteen/caterer", by: office(caterer), as: "\(caterer)/next-\(day).json")
        }
    }

    func saveMonthPages() async throws {
        let (own, next): (String, String) = (month(of: plan.first), month(of: plan.last + 1))
        let officer: Browser = try await office("town")
        try await save("/ledger/\(town)/month?month=\(own)", by: officer, as: "town/month.json")
        try await save("/ledger/\(town)/month?month=\(next)", by: officer, as: "town/next-month.json")
        try await save("/canteen/\(town)/coverage?month=\(own)", by: officer, as: "town/coverage.json")
        let neighbour: String = "/ledger/municipalities/\(id("neighbour").text)/month?month=\(own)"
        try await save(neighbour, by: office("neighbour"), as: "neighbour/month.json")
        for caterer in TownPlan.caterers {
            let (path, manager): (String, Browser) = ("/ledger/caterers/\(id(caterer).text)", try await office(caterer))
            try await save("\(path)/acts", by: manager, as: "\(caterer)/debts.json")
            for (number, school) in TownPlan.schools.enumerated() {
                guard let place = school.caterers.firstIndex(of: caterer) else { continue }
                let contract: UUID = try await contracts(at: number)[place]
                let (query, name): (String, String) = ("contract-id=\(contract.text)", "\(caterer)/\(school.name)")
                try await save("\(path)/contract?\(query)", by: manager, as: "\(name)-contract.json")
                try await save("\(path)/act?\(query)&month=\(own)", by: manager, as: "\(name)-act.json")
                guard school.traits.isSuperset(of: [.closes, .recounts]) else { continue }
                try await save("\(path)/act?\(query)&month=\(next)", by: manager, as: "\(name)-next-act.json")
            }
        }
    }

    /// Saves each school's ZIPs, and the lines of its meal sheets.
    func saveExports() async throws {
        for (number, school) in TownPlan.schools.enumerated() {
            let head: Browser = try await director(number)
            for service in ["identity", "access"] + (school.traits.contains(.noCanteen) ? [] : ["canteen"]) {
                try await save(address(service, number) + "/export.zip", by: head, as: "\(school.name)/\(service).zip")
            }
            try write(await journalTables(of: id(school: number)), as: "\(school.name)/journal.zip")
            guard school.isFeeding else { continue }
            try await save(address("ledger", number) + "/export.zip", by: accountant(number), as: "\(school.name)/ledger.zip")
            let sheets: MonthPages.Sheets = try await head.monthPage(
                address("canteen", number) + "/meal-sheets?month=\(month(of: plan.first))", as: MonthPages.Sheets.self)
            for (place, sheet) in (sheets.classes?.rows ?? []).compactMap(\.address).enumerated() {
                try await save(
                    sheet.replacing("meal-sheet?", with: "meal-sheet/lines?"), by: head, as: "\(school.name)/sheet-\(place).json")
            }
        }
    }

    /// Saves what no export holds: admissions, moves, closings, the accountants' decisions, standing orders and the notes of illness.
    func saveStory() throws {
        let schools: [[String: Any]] = TownPlan.schools.enumerated().map { number, school in
            let terms: [[String]] = plan.terms(at: school).map { [$0.caterer, $0.first.iso, $0.last?.iso ?? ""] }
            let changes: [[String]] = [.caterer(school: number), .municipality(school: number), .closing(school: number)].map { subject in
                plan.planned(subject).map { [$0.entered.iso, $0.from.iso] } ?? []
            }
            return [
                "name": school.name, "caterers": terms, "closes": school.traits.contains(.closes),
                "recounts": school.traits.contains(.recounts), "replacement": changes[0], "move": changes[1], "closing": changes[2],
            ]
        }
        let orders: [[String]] = plan.pupils.flatMap { pupil -> [[String]] in
            (pupil.hasBreakfast ? [[pupil.surname, "завтрак"]] : []) + (pupil.hasLunch ? [[pupil.surname, "обед"]] : [])
        }
        var notes: [[String: Any]] = []
        for day in plan.schoolDays {
            for case (let pupil, .ill(let isInTime)) in zip(plan.pupils, plan.presence[day] ?? []) {
                notes.append(["pupil": pupil.surname, "day": day.iso, "isInTime": isInTime])
            }
        }
        let story: [String: Any] = [
            "first": plan.first.iso, "last": plan.last.iso, "mornings": plan.mornings.map(\.iso), "caterers": TownPlan.caterers,
            "schools": schools, "orders": orders, "notes": notes,
        ]
        try write(JSONSerialization.data(withJSONObject: story), as: "story.json")
    }

    /// Saves a page as JSON, or a file that is a ZIP inside.
    func save(_ address: String, by reader: Browser, as name: String) async throws {
        guard name.hasSuffix(".json") else {
            let file: Data = try await reader.bytes(address)
            try #require(file.starts(with: Data("PK".utf8)), "\(address) gives no \(name)")
            return try write(file, as: name)
        }
        let seen: Browser.Seen = try await reader.get(address, accept: "application/json")
        try #require(seen.status == .ok, "\(address) gives no \(name): \(seen.status) \(seen.body)")
        try write(Data(seen.body.utf8), as: name)
    }

    private func journalTables(of school: UUID) async throws -> Data {
        let now: Date = now
        try await portal.at("journal") { tx, _ in
            try Journal.SchoolExport.ask(
                school, year: SchoolYear.administrative(on: plan.first).number, withMarks: false, by: .v7(), at: now, in: tx)
        }
        try await ExportRound(context: jobs(of: "journal")).round(at: now)
        return try await portal.six.member("journal").database.read { tx in
            try Journal.SchoolExport.of(school, at: now, in: tx)?.content(of: .tables, in: tx) ?? Data()
        }
    }

    private func write(_ content: Data, as name: String) throws {
        let file: URL = folder.appending(path: name)
        try FileManager.default.createDirectory(at: file.deletingLastPathComponent(), withIntermediateDirectories: true)
        try content.write(to: file)
    }
}
