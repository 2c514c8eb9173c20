public import Directory
public import Events

/// The permission that each of the staff's sections needs, and the section at which each role begins.
public enum RoleSections {
    public static let ofSchools: [(section: String, permission: Permission)] = [
        ("gradebook", .enterLessons), ("timetable", .seeTimetable), ("substitutions", .manageTimetable), ("class", .seeClassPage),
        ("groups", .seeGroups), ("till", .sellAtTill), ("menu", .editMenu),
        ("class-meals", .requestClassMeals), ("diets", .confirmDiets), ("gate", .seeWhoIsInside), ("desk", .topUpAtDesk),
        ("cards", .manageCards), ("library-desk", .keepLibrary), ("class-books", .seeClassBooks),
        ("refunds", .seeRefunds), ("subsidies", .manageSubsidies), ("catalogue", .manageServices), ("class-services", .chargeServices),
        ("people", .managePeople), ("invitations", .issueInvitations), ("transfers", .confirmTransfers), ("arrivals", .seeArrivals),
        ("devices", .manageDevices), ("tills", .manageDevices),
        ("staff", .administer), ("meals", .seeMenu), ("consents", .seeConsents),
        ("categories", .keepMealCategories),
        // Everybody of a school borrows there.
        ("my-books", .searchLibrary), ("my-account", .seeOwnAccount),
        ("visitors", .announceVisitors), ("roll-call", .callRoll), ("early-leave", .seeEarlyLeave), ("fire", .switchFireMode),
        ("municipal-staff", .keepMunicipalStaff), ("month", .seeMealMonth), ("orders", .keepOrders),
        ("school", .seeSchoolToday), ("periods", .closePeriods), ("reports", .enterLessons), ("portions", .editMenu),
        ("settlement", .topUpAtDesk), ("desk-visitors", .watchGate), ("by-hand", .watchGate), ("wardrobe", .watchGate),
        ("year-change", .changeYear),
        ("export", .exportSchool),
        ("leavers", .keepOrders), ("movement", .keepOrders), ("study", .keepOrders),
        ("department", .seeDepartment), ("department-month", .seeDepartment),
        ("department-categories", .setTownRules), ("department-terms", .setTownRules),
        ("caterer", .runCatering), ("caterer-menu", .runCatering), ("caterer-complaints", .runCatering),
        ("caterer-statements", .keepCatererBank), ("caterer-acts", .seeCatererActs), ("caterer-staff", .keepCatererStaff),
        ("api-keys", .grantAPIScopes),
    ]
    public static let ofRegisters: [(section: String, permission: Permission)] = [
        ("certificate-desk", .keepCertificates), ("certificate-money", .seeCertificateMoney), ("certificate-terms", .setCertificateTerms),
    ]
    public static let ofOrganisations: [(section: String, permission: Permission)] = [("applications", .manageGroups)]
    /// The section at which each role begins. Of several roles the first one here counts.
    private static let firstPages: KeyValuePairs<Role, String> = [
        .director: "school", .deputyHead: "school", .subjectTeacher: "gradebook", .classTeacher: "class", .socialPedagogue: "class",
        .psychologist: "class", .tutor: "class-meals", .kitchen: "portions", .cashier: "till", .nurse: "diets", .accountant: "desk",
        .gateGuard: "gate", .librarian: "library-desk", .secretary: "people", .curator: "people", .operatorOfSystem: "devices",
        .educationOfficer: "department", .catererManager: "caterer", .catererAccountant: "caterer-statements",
    ]

    private static let permissions: [String: Permission] = Dictionary(ofSchools + ofRegisters + ofOrganisations) { first, _ in first }

    /// Returns the first pages of some roles, the most important first.
    public static func starts(of roles: [Role]) -> [String] { firstPages.filter { roles.contains($0.key) }.map(\.value) }

    /// Returns whether one of some roles opens a section. A section that needs no role is open.
    static func isOpen(_ section: String, to roles: [Role]) -> Bool {
        permissions[section].map { permission in roles.contains { permission.roles[$0] != nil } } ?? true
    }
}
