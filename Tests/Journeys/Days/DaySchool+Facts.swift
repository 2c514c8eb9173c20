import Foundation
import Kernel
import Postgres
import Support
import Testing

@testable import JournalCore
@testable import Notifier

/// Reads from the pages what a `DayModel` predicts.
extension DaySchool {
    private typealias Object = [String: Any]

    private static let captions: [String: DayPlan.Kind] = [
        "Каникулы": .holidays, "Занятия приостановлены": .suspended, "Уроки идут дистанционно": .remote,
        "Можно остаться дома": .mayStayHome,
    ]
    private static let statuses: [String: DayModel.Status] = [
        "каникулы": .atHome(.holidays), "уроки отменены": .atHome(.suspended), "уроки дистанционно": .atHome(.remote),
        "можно остаться дома": .atHome(.mayStayHome), "сегодня нет уроков": .lessons(0), "1 урок": .lessons(1), "2 урока": .lessons(2),
        "пропущен 1 урок": .missed(1), "пропущено 2 урока": .missed(2),
    ]

    private var today: Int { monday.days(until: Self.zone.day(of: now)) }

    func diary(of pupil: Int) async throws -> [DayModel.Fact] {
        var facts: [DayModel.Fact] = []
        for first in [0, 7] {
            let page: Object = try await mother().json("/journal/children/\(pupils[pupil].text)/diary?week=\(monday + first)")
            for (day, part) in zip(first...DayPlan.days.upperBound, objects(page["left"]) + objects(page["right"])) {
                let caption: String = part["atHome"] as? String ?? part["free"] as? String ?? ""
                let kind: DayPlan.Kind? = Self.captions.first { caption.hasPrefix($0.key) }?.value
                let lessons: [DayModel.Lesson] = try objects(part["lessons"]).map(lesson)
                if kind != nil || !lessons.isEmpty { facts.append(.diary(pupil: pupil, day: day, lessons, atHome: kind)) }
            }
        }
        return facts
    }

    private func lesson(_ row: Object) throws -> DayModel.Lesson {
        let change: Object = row["change"] as? Object ?? [:]
        if change["isOff"] as? Bool == true { return .cancelled }
        let signs: [String: DayModel.Presence] = ["": .present, "н": .absent, "у/п": .excused]
        return .held(try #require(signs[row["absenceSign"] as? String ?? ""]), bySubstitute: change["words"] as? String == "замена")
    }

    /// Reads the daily letter as it would be sent now.
    func letters() async throws -> [DayModel.Fact] {
        try await portal.at("notifier") { tx, _ in _ = try tx.execute("update notice set changed_at = \(now) where kind = 'remark'") }
        let page: Object = try await mother().json("/notifier/letters/next?rhythm=daily")
        let sheets: [Object] = objects((page["letter"] as? Object)?["kids"])
        return try zip(objects(page["kids"]), sheets).flatMap { kid, sheet -> [DayModel.Fact] in
            let pupil: Int = try #require(pupils.firstIndex { $0.text == (kid["id"] as? String)?.lowercased() })
            let words: String = (kid["status"] as? String ?? "").replacing("\u{A0}", with: " ")
            let status: DayModel.Status = words.hasPrefix("в школе") ? .passedGate : Self.statuses[words] ?? .unknown(words)
            let lines: [String] = objects(kid["groups"]).flatMap { objects($0["lines"]) }.compactMap { $0["line"] as? String }
            let named: [DayPlan.Shape] = DayPlan.Shape.allCases.filter { shape in lines.contains { $0.contains(Self.reason(of: shape)) } }
            return named.map { .letterWarns(pupil: pupil, day: today, of: $0) }
                + [.letter(pupil: pupil, day: today, status, topics: objects((sheet["daily"] as? Object)?["topics"]).count)]
        }
    }

    func portions(on day: Int) async throws -> [DayModel.Fact] {
        let page: Object = try await head().json("/canteen/kitchen/portions?day=\(monday + day)")
        return try objects((page["now"] as? Object)?["classes"]).map { row in
            let schoolClass: Int = try #require(DayPlan.grades.firstIndex(of: figure((row["name"] as? String)?.prefix(2))))
            return .portions(schoolClass: schoolClass, day: day, askedOn: today, figure((row["counts"] as? [String])?.first))
        }
    }

    /// Returns the pupils and days about which the mother has an open alarm.
    func alarms() async throws -> [(pupil: Int, day: Int)] {
        let notices: [Notice] = try await portal.six.member("notifier").database.read { tx in
            try Notice.changes(of: pupils, after: Date(timeIntervalSince1970: 0), upTo: now, in: tx).map(\.notice)
        }
        return try notices.compactMap { notice in
            guard case .discrepancy = notice.facts, !notice.isEnded else { return nil }
            return (try #require(pupils.firstIndex(of: notice.childID)), monday.days(until: notice.day))
        }
    }

    /// Reads a class's attendance report, and the list of days behind each pupil's figure.
    func report(of schoolClass: Int) async throws -> [DayModel.Fact] {
        let address: String = "/journal/classes/\(classes[schoolClass].text)/reports/view?kind=attendance"
        var facts: [DayModel.Fact] = []
        let own: [Int] = DayPlan.pupils.filter { DayPlan.schoolClass(of: $0) == schoolClass }
        for (pupil, row) in zip(own, try await rows(ofReport: address)) {
            if !row.cells[0].isEmpty { facts.append(.attended(pupil: pupil, share: figure(row.cells[0]))) }
            for day in try await rows(ofReport: "\(address)&pupil=\(pupils[pupil].text)") {
                let number: Int = try #require(DayPlan.days.first { day.name.hasPrefix((monday + $0).short) }, "\(day.name)")
                facts.append(.missed(pupil: pupil, day: number, lessons: figure(day.cells[2]), excused: figure(day.cells[4])))
            }
        }
        return facts
    }

    /// Returns the rows of a report's first table, without its total.
    private func rows(ofReport address: String) async throws -> [(name: String, cells: [String])] {
        let report: Object? = try await head().json(address)["report"] as? Object
        let table: Object? = objects(objects(report?["parts"]).first?["tables"]).first
        return objects(table?["rows"]).filter { $0["isTotal"] as? Bool == false }.map { row in
            ((row["name"] as? Object)?["text"] as? String ?? "", objects(row["cells"]).map { $0["text"] as? String ?? "" })
        }
    }

    private func objects(_ value: Any?) -> [Object] { value as? [Object] ?? [] }

    /// Returns the number that a text's digits make, so that «87,50» is 8750; zero without digits.
    private func figure(_ text: (some StringProtocol)?) -> Int { text.flatMap { Int(String($0.filter(\.isNumber))) } ?? 0 }
}
