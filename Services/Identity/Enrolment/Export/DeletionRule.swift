import Foundation

/// Whether somebody may be forgotten, and when.
struct DeletionRule: Sendable, Equatable {
    /// The law gives thirty days (152-ФЗ, article 21); in them he may think again.
    static let term: TimeInterval = 30 * 86_400

    /// Whether he learns at a school now.
    let isLearning: Bool
    /// Whether he holds a role at a school now.
    let isWorking: Bool

    /// - Returns: why not; nil when he may.
    var refusal: DeletionRefused? {
        if isLearning { return .learns }
        if isWorking { return .works }
        return nil
    }

    static func due(after request: Date) -> Date { request.addingTimeInterval(term) }
}

/// Why nothing is deleted.
enum DeletionRefused: String, Error, Equatable, Sendable, CaseIterable {
    case learns
    case works
    case wrongPassword
    case alreadyAsked

    /// English; the catalogue has the Russian.
    var text: String {
        switch self {
        case .learns: "By law the school must keep an enrolled pupil's data. It can be deleted after the pupil leaves."
        case .works: "By law the school must keep your data while you work there. It can be deleted after you leave."
        case .wrongPassword: "Incorrect password."
        case .alreadyAsked: "Deletion was already requested."
        }
    }
}
