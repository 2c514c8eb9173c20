import Directory
import Foundation
import Postgres

/// The modules that a school has connected. Notices of any other module appear on no page and in no letter or alert (SC-03).
struct ConnectedModules: Sendable, Equatable {
    enum Module: String, Sendable {
        case entrance, canteen, wallet, library
        /// Marks, homework, lesson topics and class tests. A school has them until it says that it keeps its marks elsewhere (BS-2).
        case gradebook
    }

    /// Empty when the school has named none; then all count as connected.
    private let names: [String]

    init(_ names: [String]) { self.names = names }

    /// Returns the connected modules of each school; unknown schools are omitted.
    static func of(_ schools: [UUID], in tx: borrowing Transaction) throws -> [UUID: ConnectedModules] {
        let known = try Directory.schools(Array(Set(schools)), in: tx).map { ($0.id, ConnectedModules($0.modules)) }
        return Dictionary(known, uniquingKeysWith: { first, _ in first })
    }

    func has(_ module: Module) -> Bool {
        if module == .gradebook { return !names.contains(SchoolRecord.withoutGradebook) }
        return names.allSatisfy { $0 == SchoolRecord.withoutGradebook } || names.contains(module.rawValue)
    }

    /// Whether a notice comes from a gradebook, so that only the school which keeps that gradebook decides whether it is told.
    static func isOfGradebook(_ notice: Notice) -> Bool { module(of: notice) == .gradebook }

    func tells(_ notice: Notice) -> Bool { Self.module(of: notice).map(has) ?? true }

    func offers(_ kind: AlertKind) -> Bool { Self.module(of: kind).map(has) ?? true }

    private static func module(of notice: Notice) -> Module? {
        switch notice.facts {
        case .entered, .left, .withdrawnPassage, .blockedCardUse: .entrance
        case .purchase, .refusal, .complaintAnswer, .mealsCancelled, .documentEnds, .mealChangedByPupil: .canteen
        case .lowBalance, .topUp, .refund, .service, .movement, .recount: .wallet
        case .loanReminder: .library
        case .mark, .termRisk, .returnedWork, .lateHomework: .gradebook
        case .attendance, .discrepancy, .withdrawnAlert, .remark, .comment, .lesson, .transfer, .course: nil
        case .parentRights, .pickup, .pickupList: nil
        case .unusualDay, .homeDays, .classChange, .studyCertificateReady, .newYear: nil
        case .enrolment, .prolongationReminder, .shrinkingCertificate, .certificate, .seatsLost: nil
        }
    }

    private static func module(of kind: AlertKind) -> Module? {
        switch kind {
        case .passages: .entrance
        case .meals: .canteen
        case .money, .confirmations: .wallet
        case .books: .library
        case .homework, .marks: .gradebook
        case .absences, .lessons, .remarks, .contracts, .messages, .announcements, .code: nil
        }
    }
}
