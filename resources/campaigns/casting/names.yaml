# The names of the invented characters. Most first names are ones that a small model writes too.
male: [Daniel, Robert, Noah, Henry, Peter, Joseph, Jack, Michael, Thomas, Lucas, Ethan, Andrew, Marcus, Simon, James, Paul,
  Matthew, Leo, Benjamin, Eric, William, Oliver, Samuel, David, Adam, Brian, Richard, Tom, Luke, Edward, Kevin, George,
  Carlos, Mark, Liam, Omar, Jacob]
female: [Emma, Maria, Emily, Clara, Lily, Jane, Elizabeth, Sophia, Helen, Hannah, Sarah, Olivia, Anna, Julia, Claire,
  Rachel, Laura, Alice, Elena, Lucy, Maya, Lisa, Grace]
surnames: [Novak, Okoro, Brooks, Patel, Hale, Moreno, Chen, Reed, Walsh, Silva, Ford, Haddad, Berg, Nakamura, Price, Rossi,
  Mensah]
