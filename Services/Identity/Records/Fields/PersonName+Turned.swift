import Kernel

extension PersonName {
    /// The name with surname and given name exchanged. A patronymic leaves no doubt about them, and keeps it as it is.
    var turned: PersonName { patronymic == nil ? PersonName(surname: given, given: surname) : self }
}
