public import Foundation
public import Kernel

/// A part of a school's data that an API key may be allowed to read.
public enum APIScope: String, CaseIterable, Sendable, Codable {
    case roster, passages, money, meals, journal, town
}

/// One scope of an API key at one school, and the person who has granted it.
public struct APIGrant: Codable, Sendable, Hashable {
    private enum CodingKeys: String, CodingKey {
        case scopeName = "scope"
        case grantorID
    }

    /// A string, so that a consumer accepts a message with a scope that it does not know.
    private let scopeName: String
    public let grantorID: UUID

    public init(scope: APIScope, grantorID: UUID) {
        scopeName = scope.rawValue
        self.grantorID = grantorID
    }

    /// Nil for a scope that this release does not know.
    public var scope: APIScope? { APIScope(rawValue: scopeName) }
}

/// A school or municipality that has admitted an API key, and the scopes that the key has there.
public struct APIAdmission: Codable, Sendable, Hashable {
    public let schoolID: UUID
    public let grants: [APIGrant]

    public init(schoolID: UUID, grants: [APIGrant]) {
        self.schoolID = schoolID
        self.grants = grants
    }
}

/// The full state of a key with which a program reads the API.
public struct APIKeyChanged: VersionedEvent {
    public static let name: String = "identity.api-key.changed.v1"

    public let keyID: UUID
    public let version: Int64
    /// The secret's SHA-256, in hexadecimal.
    public let secretHash: String
    /// The last day on which the key works, by the clock of the school that is read.
    public let lastDay: Day
    public let admissions: [APIAdmission]
    /// Whether the key is revoked.
    public let ended: Bool

    public init(keyID: UUID, version: Int64, secretHash: String, lastDay: Day, admissions: [APIAdmission], ended: Bool = false) {
        self.keyID = keyID
        self.version = version
        self.secretHash = secretHash
        self.lastDay = lastDay
        self.admissions = admissions
        self.ended = ended
    }

    public var aggregate: UUID { keyID }

    public static var example: APIKeyChanged {
        APIKeyChanged(
            keyID: Example.key, version: 2, secretHash: String(repeating: "5e", count: 32), lastDay: Example.lastDay,
            admissions: [APIAdmission(schoolID: Example.school, grants: [APIGrant(scope: .money, grantorID: Example.accountant)])])
    }
}

/// How many requests of one key were answered at one school, on one of its days and under one scope.
public struct APIKeyUse: Codable, Sendable, Hashable {
    public let keyID: UUID
    public let schoolID: UUID
    public let day: Day
    /// The raw value of an ``APIScope``.
    public let scope: String
    public let requests: Int

    public init(keyID: UUID, schoolID: UUID, day: Day, scope: APIScope, requests: Int) {
        self.keyID = keyID
        self.schoolID = schoolID
        self.day = day
        self.scope = scope.rawValue
        self.requests = requests
    }
}

/// Asks Identity to write the use of API keys into the schools' logs.
///
/// Each count is the running total of one process. Identity keeps the greatest total of each counter and shows their sum, so a message
/// may arrive twice or late.
public struct RecordAPIKeyUse: Command {
    public static let name: String = "identity.api-key-use.record.v1"

    /// The process that has counted.
    public let counterID: UUID
    public let uses: [APIKeyUse]

    public init(counterID: UUID, uses: [APIKeyUse]) {
        self.counterID = counterID
        self.uses = uses
    }

    public var aggregate: UUID { counterID }
    public var expiresAt: Date? { nil }

    public static var example: RecordAPIKeyUse {
        RecordAPIKeyUse(
            counterID: Example.digest,
            uses: [APIKeyUse(keyID: Example.key, schoolID: Example.school, day: Example.day, scope: .passages, requests: 2)])
    }
}
