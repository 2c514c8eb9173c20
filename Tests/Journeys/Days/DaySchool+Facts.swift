import Directory
import Events
import Foundation
import Kernel
import Postgres
import Support
import Testing

@testable import Access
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
        "3 урока": .lessons(3), "4 урока": .lessons(4), "5 уроков": .lessons(5),
        "пропущен 1 урок": .missed(1), "пропущено 2 урока": .missed(2), "вход в школу не отмечен": .noEntry,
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
        let letter: Object = page["letter"] as? Object ?? [:]
        return try objects(letter["kids"]).flatMap { kid -> [DayModel.Fact] in
            let name: String = try #require(kid["childName"] as? String)
            let pupil: Int = try #require(Self.names.firstIndex(of: name))
            let words: String = (kid["status"] as? String ?? "").replacing("\u{A0}", with: " ")
            let status: DayModel.Status = words.hasPrefix("в школе") ? .passedGate : Self.statuses[words] ?? .unknown(words)
            let daily: Object = kid["daily"] as? Object ?? [:]
            let groups: [Object] = objects(daily["groups"]).flatMap { objects($0["lines"]) }
            let listed: [Object] = [kid["unusual"], kid["shownComing"], letter["shownCalendar"]].flatMap { objects($0) } + groups
            // A line that a summary says is not repeated below it. A summary without a name is about all children.
            let summaries: [Object] = objects(letter["summaries"]).filter { ($0["childName"] as? String ?? name) == name }
            let lines: [String] = listed.compactMap { $0["line"] as? String } + summaries.compactMap { $0["text"] as? String }
            let named: [DayPlan.Shape] = DayPlan.Shape.allCases.filter { shape in lines.contains { $0.contains(Self.reason(of: shape)) } }
            return named.map { .letterWarns(pupil: pupil, day: today, of: $0) }
                + [.letter(pupil: pupil, day: today, status, topics: objects(daily["topics"]).count)]
        }
    }

    /// Reads whose days the home page has, and the lessons from which it draws them.
    func homePage() async throws -> [DayModel.Fact] {
        let kids: [Object] = objects(try await mother().json("/notifier/home")["kids"])
        let shown: [UUID] = kids.compactMap { ($0["id"] as? String).flatMap(UUID.init(uuidString:)) }
        let (day, number) = (Self.zone.day(of: now), today)
        return try await portal.six.member("notifier").database.read { tx in
            let children: [ChildRecord] = try Directory.children(shown, in: tx)
            let material = try LessonMaterial(of: children, on: day, in: tx)
            return children.map { child in
                let starts: [Int] = material.lessons(of: child, on: day).map(\.startsAt.minutes)
                return .home(pupil: pupils.firstIndex(of: child.id) ?? -1, day: number, lessons: starts)
            }
        }
    }

    /// Asks the gate about the exit of some pupils.
    func heldAtGate(among inside: [Int], at moment: DayPlan.Moment) async throws -> [DayModel.Fact] {
        let now: Date = now
        return try await portal.six.member("access").database.read { tx in
            let device: Device = try #require(try Device.named(["hall"], in: tx)["hall"])
            return try inside.filter { pupil in
                let question = GateQuestion(id: "1", card: Self.card(of: pupil), direction: "out")
                return try DecideAtGate(device: device, question: question, now: now).decide(in: tx).verdict == .refused(.earlyLeave)
            }.map { .heldAtGate(pupil: $0, day: moment.day, minute: moment.minute) }
        }
    }

    /// Reads for which pupils a phone would wait in any building, if a roll call began now.
    func roll(at moment: DayPlan.Moment) async throws -> [DayModel.Fact] {
        let body: String = try await head().get("/access/roll-call/list", accept: "application/json").body
        let list: RollCallList = try JSONDecoder().decode(RollCallList.self, from: Data(body.utf8))
        let people: [RollCallList.Somebody] = (list.groups + (list.otherBuildings ?? []).flatMap(\.groups)).flatMap(\.people)
        return people.compactMap { person in
            let hours: [RollCallList.Hours] = (person.hours ?? []) + [person.seen].compactMap(\.self)
            guard person.isInside || hours.contains(where: { $0.from <= list.now && list.now < $0.until }) else { return nil }
            return pupils.firstIndex { $0.text == person.id }.map { .onRoll(pupil: $0, day: moment.day, minute: moment.minute) }
        }
    }

    /// Reads the figures of pupils on the head's first page.
    func headsFigures() async throws -> [DayModel.Fact] {
        let presence: Object = try await head().json("\(journal)/today")["presence"] as? Object ?? [:]
        return ["here", "excused", "missing", "others", "atHome"].compactMap { name in
            (presence[name] as? Int).flatMap { $0 == 0 ? nil : .counted(day: today, as: name, $0) }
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
        for row in try await rows(ofReport: address) {
            let pupil: Int = try #require(Self.names.firstIndex { row.name.contains(" \($0)") }, "\(row.name)")
            if !row.cells[0].isEmpty { facts.append(.attended(pupil: pupil, schoolClass: schoolClass, share: figure(row.cells[0]))) }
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
