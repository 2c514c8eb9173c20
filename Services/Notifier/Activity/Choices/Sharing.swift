import Directory
import Events
import Foundation
import Kernel
import Postgres
import Web

/// What a reader may know of a child: the topics granted to him, and whether he is the child himself.
struct Sharing: Sendable, Equatable, Codable {
    var isPupil = false
    var diary = false
    var remarks = false
    var attendance = false
    var meals = false
    var purchases = false
    var money = false
    /// Whether the user may see the child's certificate; nil in digests stored before this field existed.
    var certificate: Bool?
    /// Whether the user may send absence notes; nil for e-mails, which do not offer it.
    var tellsAbsence: Bool?
    /// Whether the user may read why the budget pays for meals; nil for e-mails, which never say it.
    var benefitGrounds: Bool?
    /// The user, if he is the child's legal guardian; nil for e-mails, which tell no notice of named readers.
    var parentID: UUID?
    /// The user who reads a page or his file; nil for e-mails.
    var viewerID: UUID?
    /// False while the reader is banned from taking the child. If it is nil, pickups are shown and changes of the pickup list are not.
    var mayCollect: Bool?

    private static let ofGuardians: Set<Notice.Kind> = [
        .remark, .refusal, .answer, .topUp, .lowBalance, .service, .movement, .enrolment, .termRisk,
    ]

    func shows(_ notice: Notice) -> Bool {
        // It is only an alert: pages and digests list homework by its day.
        if notice.lateHomework != nil { return false }
        if case .parentRights(let news) = notice.facts { return !isPupil && parentID.map(news.readers.contains) == true }
        if case .pickupList(let news) = notice.facts { return mayCollect == true && parentID.map(news.readers.contains) == true }
        return shows(notice.kind, audience: notice.audience, topic: notice.topic)
    }

    func shows(_ kind: Notice.Kind, audience: Notice.Audience, topic: Topic) -> Bool {
        // Twice on purpose: neither a wrong audience nor a wrong kind alone may show a remark to a pupil (JR-15).
        if isPupil, audience == .guardians || Self.ofGuardians.contains(kind) { return false }
        if !isPupil, audience == .pupil { return false }
        if audience == .named { return false }
        if kind == .pickup, mayCollect == false { return false }
        if kind == .remark { return remarks }
        switch topic {
        case .diary: return diary
        case .attendance: return attendance
        case .meals: return meals
        case .money: return money
        case .certificate: return certificate ?? false
        case .remarks: return remarks
        case .messages, .portfolio: return false
        }
    }

    /// Returns this access under the reader's ban on collecting the child. The ban counts as it stands today, whichever day is told.
    func limited(by bans: GiverRights, of reader: UUID?, about child: UUID, today: Day) -> Sharing {
        guard let reader else { return self }
        var sharing: Sharing = self
        sharing.mayCollect = !bans.restrictedDays(of: reader, about: child).includes(today)
        return sharing
    }

    /// Whether the reader may know a note. One for a part of a day says when the child is on his way.
    func shows(_ note: WhenAbsenceIsTold.Lessons) -> Bool { attendance && !isPupil && (note.isWholeDay || mayCollect != false) }

    /// Reads these readers' bans on collecting. It runs no statement unless a notice tells of collecting, or a note of a part of a day.
    static func bans(of readers: [UUID], for notices: [Notice], notes: [AbsenceNote] = [], in tx: borrowing Transaction) throws
        -> GiverRights
    {
        let isNeeded: Bool = notices.contains { $0.pickup != nil || $0.pickupList != nil } || notes.contains { !$0.lessons.isWholeDay }
        return try Directory.rights(ofGivers: isNeeded ? readers : [], in: tx)
    }

    /// Returns a visible notice without the details that belong to topics closed to the user.
    func told(_ notice: Notice) -> Notice {
        var told = notice
        switch notice.facts {
        // What was taught in a missed lesson is the diary's.
        case .attendance(var attendance) where !diary:
            attendance.lessonTopic = nil
            told.facts = .attendance(attendance)
        // For which goods money came back is the meals'.
        case .refund(let amount, let goods, _) where !purchases && goods != Notice.endedDispute:
            told.facts = .refund(amount: amount, goods: "")
        default: break
        }
        return told
    }

    /// Returns whether the user may subscribe to this kind of alert; no other kind is ever sent.
    func offers(_ kind: AlertKind) -> Bool {
        switch kind {
        case .passages, .absences: attendance
        case .lessons, .homework, .marks, .books: diary
        case .remarks: remarks || diary
        case .meals: meals
        case .money, .confirmations: money
        case .contracts: certificate ?? false
        case .messages, .announcements: true
        case .code: false
        }
    }

    func alerts(_ notice: Notice) -> Bool { (shows(notice) || notice.lateHomework != nil) && AlertKind(notice).map(offers) == true }

    init(of viewer: Viewer, for child: UUID, on day: Day, in tx: borrowing Transaction) throws {
        // Decisions about one child go by the day; the moment is not asked for.
        let powers = try Directory.powers(of: viewer, about: [child], at: SchoolZone.moscow.start(of: day), on: day, in: tx)
        self.init(of: viewer, for: child, by: powers)
    }

    /// Creates the access from a user's already resolved powers over the child.
    init(of viewer: Viewer, for child: UUID, by powers: Powers) {
        isPupil = viewer.isPupil && viewer.personID == child
        diary = powers.may(.seeDiary, child)
        remarks = powers.may(.seeRemarks, child)
        attendance = powers.may(.seeAttendance, child)
        meals = powers.may(.seeMeals, child)
        purchases = powers.may(.seePurchases, child)
        money = powers.may(.seeMoney, child)
        certificate = powers.may(.seeContracts, child)
        tellsAbsence = powers.may(.sendAbsenceNotes, child)
        benefitGrounds = powers.may(.seeBenefitGrounds, child)
        parentID = powers.may(.representChild, child) ? viewer.personID : nil
        viewerID = viewer.personID
    }

    /// Returns whether this access includes every topic that `other` includes.
    func covers(_ other: Sharing) -> Bool {
        let topics: [KeyPath<Sharing, Bool>] = [\.diary, \.remarks, \.attendance, \.meals, \.purchases, \.money]
        return isPupil == other.isPupil && (certificate == true || other.certificate != true)
            && topics.allSatisfy { self[keyPath: $0] || !other[keyPath: $0] }
    }

    /// Creates the access that applies to a guardian's e-mails and alerts, from the granted topics.
    init(guardianWith topics: Set<Topic>) {
        diary = topics.contains(.diary)
        remarks = topics.contains(.remarks)
        attendance = topics.contains(.attendance)
        meals = topics.contains(.meals)
        purchases = meals
        money = topics.contains(.money)
        certificate = topics.contains(.certificate)
    }
}
