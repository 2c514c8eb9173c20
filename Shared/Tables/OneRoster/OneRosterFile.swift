/// The data files of OneRoster 1.2, in the order of its manifest. Version 1.1 has thirteen of them.
public enum OneRosterFile: String, CaseIterable, Sendable {
    case academicSessions, categories, classes, classResources, courses, courseResources, demographics, enrollments
    case lineItemLearningObjectiveIds, lineItems, lineItemScoreScales, orgs, resources, resultLearningObjectiveIds, results
    case resultScoreScales, roles, scoreScales, userProfiles, userResources, users

    /// Our columns behind those of the standard, which lets them begin with `metadata.`.
    public enum Extra {
        /// The class of a pupil or of a class teacher: `7Б`.
        public static let schoolClass = "metadata.zvonok.class"
        public static let birthDate = "metadata.zvonok.birthDate"
        /// `female` or `male`.
        public static let sex = "metadata.zvonok.sex"
        /// The post as Zvonok calls it, where OneRoster has one word for several.
        public static let role = "metadata.zvonok.role"
        /// Whether a group is a whole class, a part of one, or something else.
        public static let kind = "metadata.zvonok.kind"
        /// The title of a group without its subject.
        public static let group = "metadata.zvonok.group"
        /// The classes from which a group's pupils come.
        public static let classes = "metadata.zvonok.classes"
    }

    /// What our manifests call their source.
    static let system = "Zvonok"
    public static let manifestName = "manifest.csv"
    public static let manifestColumns = ["propertyName", "value"]

    public var name: String { rawValue + ".csv" }

    /// The header that is written: all columns of 1.2 in their order, then ours. Empty for a file that is never written.
    public var columns: [String] {
        own.isEmpty ? [] : ["sourcedId", "status", "dateLastModified"] + own.split(separator: " ").map(String.init) + extra
    }

    /// The rows of the manifest of a ZIP that has these files in bulk.
    public static func manifest(bulk: Set<OneRosterFile>) -> [[String]] {
        [["manifest.version", "1.0"], ["oneroster.version", "1.2"]]
            + allCases.map { ["file.\($0.rawValue)", bulk.contains($0) ? "bulk" : "absent"] } + [["source.systemName", system]]
    }

    private var own: String {
        switch self {
        case .academicSessions: "title type startDate endDate parentSourcedId schoolYear"
        case .categories: "title weight"
        case .classes:
            "title grades courseSourcedId classCode classType location schoolSourcedId termSourcedIds subjects subjectCodes periods"
        case .courses: "schoolYearSourcedId title courseCode grades orgSourcedId subjects subjectCodes"
        case .demographics:
            """
            birthDate sex americanIndianOrAlaskaNative asian blackOrAfricanAmerican nativeHawaiianOrOtherPacificIslander \
            white demographicRaceTwoOrMoreRaces hispanicOrLatinoEthnicity countryOfBirthCode stateOfBirthAbbreviation \
            cityOfBirth publicSchoolResidenceStatus
            """
        case .enrollments: "classSourcedId schoolSourcedId userSourcedId role primary beginDate endDate"
        case .lineItems:
            """
            title description assignDate dueDate classSourcedId categorySourcedId academicSessionSourcedId resultValueMin \
            resultValueMax schoolSourcedId
            """
        case .orgs: "name type identifier parentSourcedId"
        case .results:
            """
            lineItemSourcedId studentSourcedId scoreStatus score scoreDate comment textScore classSourcedId inProgress incomplete \
            late missing
            """
        case .roles: "userSourcedId roleType role beginDate endDate orgSourcedId userProfileSourcedId"
        case .users:
            """
            enabledUser username userIds givenName familyName middleName identifier email sms phone agentSourcedIds grades password \
            userMasterIdentifier preferredGivenName preferredMiddleName preferredFamilyName primaryOrgSourcedId pronouns
            """
        default: ""
        }
    }

    private var extra: [String] {
        switch self {
        case .classes: [Extra.kind, Extra.group, Extra.classes]
        case .roles: [Extra.role, Extra.schoolClass]
        case .users: [Extra.schoolClass, Extra.birthDate, Extra.sex]
        default: []
        }
    }

    /// The files that are read, each after those to which it refers.
    static let read: [OneRosterFile] = [.orgs, .academicSessions, .courses, .classes, .users, .roles, .demographics, .enrollments]

    /// The names that version 1.0 has for some columns, which exports of 1.1 often keep.
    var formerNames: [String: String] {
        switch self {
        case .classes: ["grades": "grade"]
        case .demographics: ["sourcedId": "userSourcedId"]
        case .users: ["agentSourcedIds": "agents"]
        default: [:]
        }
    }

    /// The columns beside `sourcedId` without which a file cannot be understood.
    func needed(hasRoles: Bool) -> [String] {
        switch self {
        case .orgs: ["name"]
        case .courses, .classes: ["title"]
        case .users: ["givenName", "familyName"] + (hasRoles ? [] : ["role"])
        case .roles: ["userSourcedId", "role"]
        case .enrollments: ["classSourcedId", "userSourcedId", "role"]
        default: []
        }
    }

    /// The columns that name rows of a file; some hold several, with commas between them.
    var references: [(column: String, file: OneRosterFile)] {
        switch self {
        case .courses: [("orgSourcedId", .orgs)]
        case .classes: [("courseSourcedId", .courses), ("schoolSourcedId", .orgs), ("termSourcedIds", .academicSessions)]
        case .users: [("agentSourcedIds", .users), ("orgSourcedIds", .orgs), ("primaryOrgSourcedId", .orgs)]
        case .roles: [("userSourcedId", .users), ("orgSourcedId", .orgs)]
        case .demographics: [("sourcedId", .users)]
        case .enrollments: [("classSourcedId", .classes), ("userSourcedId", .users), ("schoolSourcedId", .orgs)]
        default: []
        }
    }
}
