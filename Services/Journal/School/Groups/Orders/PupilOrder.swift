import Directory
import Events
import Foundation
import Kernel
import Postgres
import Web

/// A pupil's line in an order of his school (MV-3).
struct PupilOrder: Sendable, Equatable {
    let schoolID: UUID
    let personID: UUID
    let kind: OrderKind
    /// The pupil's first day in the new class, or his first day away from the school.
    let effectiveOn: Day
    /// The order's number and date; nil until the order has a number.
    let paper: SignedPaper?
    let fromClassID: UUID?
    let toClassID: UUID?
    let reason: LeavingReason?
    let elsewhere: String?
    /// The school year that the order concludes, as a promotion does.
    let year: Int?
    let council: SignedPaper?
    let isConditional: Bool
    let fileNumber: String?

    var leavesSchool: Bool { kind == .leaving || kind == .graduation }

    /// Whether the pupil leaves because he has completed a level of education.
    var finishesSchool: Bool { kind == .graduation || (kind == .leaving && reason == .finished) }

    /// Whether the order brings the pupil into a class (`isArrival`) or takes him out of it (otherwise).
    func moves(into isArrival: Bool, _ schoolClass: UUID) -> Bool {
        if isArrival { return !leavesSchool && fromClassID != schoolClass && toClassID ?? schoolClass == schoolClass }
        return kind != .enrolment && fromClassID ?? schoolClass == schoolClass && (leavesSchool || toClassID != schoolClass)
    }

    /// Returns the year-end decision in words: «Переведён в 8 класс, протокол № 7 от 27.05.2027» (AR-5).
    ///
    /// - Parameter grade: the pupil's grade in the year that the order concludes.
    func decision(about pupil: ChildRecord?, grade: Int, _ visit: Visit) -> String {
        let isGirl = pupil?.gender == .female
        let next = grade == 1 ? visit.tr("to the second grade") : visit.tr("to grade %@", grade + 1)
        let said: String
        // Whoever leaves with the last grade of a level passed has finished it, whatever takes him away.
        if finishesSchool || kind == .leaving && [9, 11, 12].contains(grade) {
            said = isGirl ? visit.tr("She has finished grade %@", grade) : visit.tr("He has finished grade %@", grade)
        } else if kind == .repeating {
            said = isGirl ? visit.tr("She repeats grade %@", grade) : visit.tr("He repeats grade %@", grade)
        } else if isConditional {
            said = isGirl ? visit.tr("She is promoted %@ on condition", next) : visit.tr("He is promoted %@ on condition", next)
        } else {
            said = isGirl ? visit.tr("She is promoted %@", next) : visit.tr("He is promoted %@", next)
        }
        let order: SignedPaper? = kind == .leaving && !finishesSchool ? nil : paper
        let ground = council.map { visit.tr("minutes No. %@", $0.words(visit)) } ?? order?.asOrder(visit)
        return [said, ground].compactMap(\.self).joined(separator: ", ")
    }
}

extension SignedPaper {
    /// Returns the document's number and date: `114-у от 31.05.2027`.
    func words(_ visit: Visit) -> String { "\(number) \(visit.tr("dated")) \(day.withYear)" }

    /// Returns the document cited as an order: `приказ № 114-у от 31.05.2027`.
    func asOrder(_ visit: Visit) -> String { "\(visit.tr("order No."))\u{A0}\(words(visit))" }
}

/// The lines that one school's orders have about some pupils, without the cancelled ones.
struct PupilOrders: Sendable {
    /// By how many days a transfer's date may differ from its order's: a school may correct one and not the other.
    private static let leeway = 31

    /// The order lines of each pupil, oldest first.
    private let byPupil: [UUID: [PupilOrder]]

    init(_ lines: [PupilOrder]) { byPupil = Dictionary(grouping: lines, by: \.personID) }

    init(of pupils: [UUID], school: UUID, in tx: borrowing Transaction) throws {
        self.init(pupils.isEmpty ? [] : try Self.lines(of: pupils, in: tx).filter { $0.schoolID == school })
    }

    /// The lines that conclude a year, of all pupils.
    init(concluding year: Int, school: UUID, in tx: borrowing Transaction) throws {
        self.init(try Self.lines(where: "school_id = \(school) and year = \(year)", in: tx))
    }

    /// Returns the pupils' order lines from all schools, oldest first.
    static func lines(of pupils: [UUID], in tx: borrowing Transaction) throws -> [PupilOrder] {
        try lines(where: "person_id = any(\(Set(pupils).sorted()))", in: tx)
    }

    private static func lines(where condition: SQL, in tx: borrowing Transaction) throws -> [PupilOrder] {
        try tx.records(
            """
            select school_id, person_id, kind, effective_on, number, signed_on, from_class_id, to_class_id, reason, elsewhere, year,
                council_number, council_on, is_conditional, file_number
            from pupil_order where \(condition) and not ended order by effective_on, told_at, id
            """
        ) { row -> PupilOrder? in
            guard let kind = OrderKind(rawValue: try row["kind"]) else { return nil }
            return try PupilOrder(
                schoolID: row["school_id"], personID: row["person_id"], kind: kind, effectiveOn: row["effective_on"],
                paper: paper(row["number"], row["signed_on"]), fromClassID: row["from_class_id"], toClassID: row["to_class_id"],
                reason: row["reason", as: String?.self].flatMap { LeavingReason(rawValue: $0) }, elsewhere: row["elsewhere"],
                year: row["year"], council: paper(row["council_number"], row["council_on"]), isConditional: row["is_conditional"],
                fileNumber: row["file_number"])
        }.compactMap(\.self)
    }

    private static func paper(_ number: String?, _ day: Day?) -> SignedPaper? {
        guard let number, let day else { return nil }
        return SignedPaper(number: number, day: day)
    }

    func all(of pupil: UUID) -> [PupilOrder] { byPupil[pupil] ?? [] }

    /// The line that explains a pupil's first day in a class, or his first day away from it.
    func behind(_ pupil: UUID, isArrival: Bool, _ schoolClass: UUID, on day: Day) -> PupilOrder? {
        func distance(_ line: PupilOrder) -> Int { abs(line.effectiveOn.days(until: day)) }
        return all(of: pupil).reversed().filter { $0.moves(into: isArrival, schoolClass) && distance($0) <= Self.leeway }
            .min { distance($0) < distance($1) }
    }

    /// Returns the latest order line that concludes a pupil's year: promotion, repetition or graduation.
    ///
    /// Without one, the line by which he left in the summer carries the council's decision.
    func concluding(_ year: Int, of pupil: UUID) -> PupilOrder? {
        let ofYear: [PupilOrder] = all(of: pupil).filter { $0.year == year }
        return ofYear.last { $0.kind == .promotion || $0.kind == .repeating || $0.finishesSchool }
            ?? ofYear.last { $0.kind == .leaving }
    }
}
